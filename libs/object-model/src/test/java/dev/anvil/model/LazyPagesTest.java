package dev.anvil.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LazyPagesTest {

    private final List<Integer> requested = new ArrayList<>();
    private final Stream<String> items = LazyPages.of(1, page -> page < 3, page -> {
                requested.add(page + 1);
                return page + 1;
            })
            .flatMap(page -> Stream.of(page + "a", page + "b"));

    @Test
    void returnsTheItemsOfAllPages() {
        assertThat(items.toList()).containsExactly("1a", "1b", "2a", "2b", "3a", "3b");
    }

    @Test
    void requestsOnlyThePagesThatAreNeeded() {
        assertThat(items.limit(4).toList()).containsExactly("1a", "1b", "2a", "2b");
        assertThat(requested).containsExactly(2);
    }
}
