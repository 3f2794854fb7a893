package dev.anvil.runtime.setting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettingsReferenceTest {
    private static final Pattern TABLE =
            Pattern.compile("(<!-- Generated from KnownSetting.java: (\\w+) -->\n\n)(\\|.*\n)+");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([A-Z][A-Z0-9_]+):?(?:([^${}]+)})?");
    private static final Pattern LITERAL = Pattern.compile("\"(ANVIL_[A-Z0-9_]*[A-Z0-9])\"");

    @Test
    void referenceIsGeneratedFromTheCode() throws IOException {
        Path file = Checkout.root().resolve("docs/operations/settings.md");
        String generated = TABLE.matcher(Files.readString(file))
                .replaceAll(table ->
                        Matcher.quoteReplacement(table.group(1) + table(KnownSetting.Section.valueOf(table.group(2)))));
        if (Boolean.getBoolean("anvil.golden.update")) {
            Files.writeString(file, generated);
        }
        assertThat(file)
                .as("to update it, run: ./anvil test SettingsReferenceTest -Danvil.golden.update=true")
                .hasContent(generated);
        assertThat(KnownSetting.values()).allMatch(setting -> generated.contains(row(setting)));
    }

    @Test
    void everyVariableOfTheCodeIsDescribed() throws IOException {
        Map<String, String> read = new TreeMap<>();
        LITERAL.matcher(sources(".java")).results().forEach(name -> read.put(name.group(1), ""));
        PLACEHOLDER.matcher(sources(".yml")).results().forEach(name -> read.put(name.group(1), ""));
        assertThat(read).containsKeys("ANVIL_COMMIT_AGE", "ANVIL_METADATA_PORT");
        assertThat(UnknownSetting.among(read))
                .as("variables that are missing in KnownSetting")
                .isEmpty();
        assertThat(read.keySet())
                .allMatch(name ->
                        name.startsWith("ANVIL_") || KnownSetting.named(name).isPresent());
    }

    @Test
    void defaultsAreThoseOfTheServices() throws IOException {
        assertThat(PLACEHOLDER.matcher(sources(".yml")).results().filter(variable -> variable.group(2) != null))
                .isNotEmpty()
                .allSatisfy(variable -> assertThat(KnownSetting.named(variable.group(1))
                                .orElseThrow()
                                .defaultValue())
                        .as(variable.group(1))
                        .contains("`" + variable.group(2) + "`"));
    }

    @Test
    void settingsWithTheNamesOfSecretsAreHidden() {
        assertThat(KnownSetting.values())
                .filteredOn(setting -> setting.name().matches(".*(SECRET.*|PASSWORD|TOKEN)"))
                .allMatch(KnownSetting::isSecret);
    }

    private static String table(KnownSetting.Section section) {
        return "| variable | services | default | meaning |\n| --- | --- | --- | --- |\n"
                + Stream.of(KnownSetting.values())
                        .filter(setting -> setting.section() == section)
                        .map(SettingsReferenceTest::row)
                        .collect(Collectors.joining());
    }

    private static String row(KnownSetting setting) {
        String names = "`" + String.join("`, `", setting.names()) + "`"
                + setting.option().map(option -> " (`" + option + "`)").orElse("")
                + (setting.isShared() ? " †" : "");
        return ("| " + String.join(" | ", names, setting.services(), setting.defaultValue(), setting.meaning())
                        + " |\n")
                .replace("|  |", "| |");
    }

    private static String sources(String ending) throws IOException {
        return String.join("", Checkout.productSources(ending));
    }
}
