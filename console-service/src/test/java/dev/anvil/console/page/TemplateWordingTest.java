package dev.anvil.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

class TemplateWordingTest {
    /** The word in a text, and not in a permission, an address, a command or the name of S3's object lock. */
    private static final Pattern OBJECT =
            Pattern.compile("(?<=[ >'\"])(?<!name=\"|anvil )[Oo]bjects?(?=[ '\".,<|])(?! lock| ::)");

    @Test
    void pagesSayFilesAndNotObjects() throws IOException {
        Resource[] templates =
                new PathMatchingResourcePatternResolver().getResources("classpath*:console/templates/**/*.html");
        assertThat(templates).isNotEmpty();
        for (Resource template : templates) {
            String text = template.getContentAsString(StandardCharsets.UTF_8).replaceAll("(?s)<!--.*?-->", "");
            assertThat(OBJECT.matcher(text).results().map(MatchResult::group))
                    .as(template.getFilename())
                    .isEmpty();
        }
    }
}
