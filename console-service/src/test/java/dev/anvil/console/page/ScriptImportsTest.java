package dev.anvil.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScriptImportsTest {
    private static final Path ASSETS = Path.of("src/main/resources/console/assets");

    /** Any mention of a module counts, so that those which are loaded later are included. */
    private static final Pattern MODULE = Pattern.compile("['\"`]\\./([\\w-]+\\.js)");

    @Test
    void modulesDoNotImportEachOtherInACycle() throws IOException {
        follow(List.of("app.js"));
    }

    private static void follow(List<String> imports) throws IOException {
        assertThat(imports).as("a chain of imports").doesNotHaveDuplicates();
        Matcher module = MODULE.matcher(Files.readString(ASSETS.resolve(imports.getLast())));
        while (module.find()) {
            follow(Stream.concat(imports.stream(), Stream.of(module.group(1))).toList());
        }
    }
}
