package dev.anvil.console.preview;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class PreviewTest {
    private static Preview preview(String key, String content) {
        return Objects.requireNonNull(Preview.of(FileKind.of(key), key, content.getBytes(UTF_8), false));
    }

    private static List<List<String>> rows(String key, String text) {
        return preview(key, text).tables().getFirst().rows();
    }

    @Test
    void csvBecomesATable() {
        assertThat(rows("a.csv", "name,size\n\"Smith, J\",3\n"))
                .containsExactly(List.of("name", "size"), List.of("Smith, J", "3"));
        assertThat(rows("a.tsv", "a\tb")).containsExactly(List.of("a", "b"));
        assertThat(rows("a.csv", "a\n\"unfinished")).containsExactly(List.of("a"));
        assertThat(preview("a.csv", "a,b\n".repeat(1_000)).truncated()).isTrue();
    }

    @Test
    void jsonIsIndentedIfItIsValid() {
        assertThat(preview("a.json", "{\"a\":1}").text()).contains("\n");
        assertThat(preview("a.json", "{\"a\":").text()).isEqualTo("{\"a\":");
    }

    @Test
    void deeplyNestedJsonIsNotIndented() {
        String nested = "{\"a\":".repeat(400) + "[" + "{\"a\":1},".repeat(25_000) + "1]" + "}".repeat(400);
        assertThat(preview("a.json", nested).text()).isEqualTo(nested);
    }

    @Test
    void binaryContentHasNoPreview() {
        assertThat(Preview.of(FileKind.TEXT, "a.txt", new byte[] {65, 0}, false))
                .isNull();
    }

    @Test
    void htmlFilesAreShownAsPlainText() {
        assertThat(FileKind.typeOf("page.html")).startsWith("text/plain");
        assertThat(FileKind.typeOf("page")).startsWith("text/plain");
        assertThat(FileKind.typeOf("a.PNG")).isEqualTo("image/png");
    }
}
