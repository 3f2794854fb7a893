package dev.anvil.console.preview;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreviewTest {
    private static Preview preview(String key, String content) {
        return Objects.requireNonNull(Preview.of(FileKind.of(key), key, content.getBytes(UTF_8), false));
    }

    @Test
    void itemsOfTaskListsHaveBoxes() {
        assertThat(MarkdownRenderer.render("- [ ] open\n- [x] done\n\n`<li>[x] code`")
                        .orElseThrow())
                .contains("<li>☐ open", "<li>☑ done", "[x] code");
    }

    @Test
    void markdownCannotContainScripts() {
        assertThat(preview("a.md", "# Title\n\n<script>alert(1)</script>\n\n[x](javascript:alert(1))")
                        .html())
                .contains("<h1>Title</h1>")
                .doesNotContain("<script", "javascript:");
    }

    @Test
    void linksOpenANewTabAndLeadOnlyToOtherSites() {
        assertThat(preview("a.md", "[site](https://example.com/) [page](/buckets/docs/content?key=a)")
                        .html())
                .contains("<a rel=\"noopener noreferrer\" href=\"https://example.com/\" target=\"_blank\">site</a>")
                .doesNotContain("/buckets");
    }

    /** Each of them would need gigabytes, minutes or a deep stack. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "wide table",
                "long table",
                "table without bars",
                "references",
                "long paragraph",
                "long address",
                "quotations",
                "tags"
            })
    void complexMarkdownIsShownAsText(String kind) {
        String markdown = switch (kind) {
            case "wide table" -> "|a".repeat(5_000) + "\n" + "|-".repeat(5_000) + "\n" + "|\n".repeat(5_000);
            case "long table" -> "|a".repeat(50) + "\n" + "|-".repeat(50) + "\n" + "|\n".repeat(50_000);
            case "table without bars" ->
                "|a".repeat(5_000) + "\n" + "|-".repeat(5_000) + "\n\u2003\n" + "a\n".repeat(5_000);
            case "long address" -> "[a]: http://host/" + "%".repeat(60_000) + "\n\n" + "[a] ".repeat(15_000);
            case "references" -> "[a]: <u".repeat(18_000);
            case "long paragraph" -> "a\n" + "=a\n".repeat(8_000);
            case "tags" -> "[a]<u".repeat(8_000);
            default -> ">".repeat(30_000);
        };
        long startNanos = System.nanoTime();
        Preview preview = preview("a.md", markdown);
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isLessThan(Duration.ofSeconds(30));
        assertThat(preview.html().length()).isLessThan(1 << 20);
        assertThat(preview.text()).isEqualTo(markdown);
    }

    /** No single part of these is expensive, but each character needs more than a kilobyte. */
    @ParameterizedTest
    @ValueSource(strings = {"- a\n", "- - - - a\n", "|1|2|3\n"})
    void markdownWithVeryManyBlocksIsShownAsText(String line) {
        assertThat(MarkdownRenderer.render("|a|b|c\n|-|-|-\n" + line.repeat(100)))
                .isPresent();
        assertThat(MarkdownRenderer.render("|a|b|c\n|-|-|-\n" + line.repeat(12_000)))
                .isEmpty();
    }

    @Test
    void longListOfLinksIsRendered() {
        String markdown = "* [A **fast** store](https://example.com/a_b) with `code` & more\n".repeat(1_500);
        assertThat(preview("a.md", markdown).html()).contains("<strong>fast</strong>");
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
