package dev.anvil.metadata.iam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MultiListPageTest {
    private static final Map<String, List<String>> LISTS =
            Map.of("User", List.of("alice", "bob"), "Group", List.of(), "Role", List.of("admin", "ci", "reader"));

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 6})
    void pagesOfAnySizeContainEveryItemOnce(int limit) {
        List<String> all = new ArrayList<>();
        String marker = "";
        do {
            MultiListPage page = new MultiListPage(new IamPageRequest(marker, limit));
            List<String> items = read(page);
            assertThat(items).hasSizeBetween(1, limit);
            all.addAll(items);
            IamXmlWriter end = new IamXmlWriter();
            page.writeEnd(end);
            marker = end.toString().replaceAll(".*</IsTruncated>|</?Marker>", "");
        } while (!marker.isEmpty() && all.size() < 10);

        assertThat(all).containsExactly("alice", "bob", "admin", "ci", "reader");
    }

    @Test
    void refusesAMarkerOfAnUnknownList() {
        MultiListPage page = new MultiListPage(new IamPageRequest("Other:x", 10));

        assertThat(read(page)).isEmpty();
        assertThatThrownBy(() -> page.writeEnd(new IamXmlWriter())).isInstanceOf(IamFailure.class);
    }

    private static List<String> read(MultiListPage page) {
        List<String> items = new ArrayList<>();
        for (String list : List.of("User", "Group", "Role")) {
            page.write(
                    list,
                    name -> name,
                    (after, limit) -> LISTS.getOrDefault(list, List.of()).stream()
                            .filter(name -> name.compareTo(after) > 0)
                            .limit(limit)
                            .toList(),
                    found -> {
                        items.addAll(found);
                        return found;
                    });
        }
        return items;
    }
}
