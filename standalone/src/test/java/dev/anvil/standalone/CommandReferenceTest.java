package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.cli.AnvilCli;
import dev.anvil.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The reference of the command line consists of the help texts of the client and of the server. */
class CommandReferenceTest {
    private static final String MARKER = "<!-- CommandReferenceTest generates the rest of this page. -->\n";
    private static final Pattern INDENTED_LINES = Pattern.compile("(?m)(^  .*\n)+|^.+");
    private static final Pattern CODE_OR_MARKUP = Pattern.compile("`[^`]*`|[*<\\[\\\\]");

    private final CommandLine client = AnvilCli.commandLine();

    /** Nearly all client commands have these options, so the page lists them once. */
    private final List<String> commonOptions = rows(named("mb"))
            .filter(rows(named("admin tenants list")).toList()::contains)
            .toList();

    @Test
    void referenceIsGeneratedFromTheCode() throws IOException {
        Path file = Checkout.root().resolve("docs/reference/commands.md");
        String page = Files.readString(file);
        String generated = page.substring(0, page.indexOf(MARKER))
                + MARKER
                + table(commonOptions)
                + Stream.concat(descendants(client), descendants(StandaloneApplication.commandLine()))
                        .sorted(Comparator.comparing(command -> command.qualifiedName()))
                        .map(this::section)
                        .collect(Collectors.joining());
        if (Boolean.getBoolean("anvil.golden.update")) {
            Files.writeString(file, generated);
        }
        assertThat(file)
                .as("to update it, run: ./anvil test CommandReferenceTest -Danvil.golden.update=true")
                .hasContent(generated);
    }

    private CommandSpec named(String name) {
        return descendants(client)
                .filter(command -> command.qualifiedName().equals("anvil " + name))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<CommandSpec> descendants(CommandLine group) {
        return group.getSubcommands().values().stream()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .flatMap(command -> Stream.concat(Stream.of(command.getCommandSpec()), descendants(command)));
    }

    private String section(CommandSpec command) {
        String name = command.qualifiedName();
        int depth = (int) name.chars().filter(letter -> letter == ' ').count();
        List<String> rows = rows(command).toList();
        boolean common = rows.containsAll(commonOptions);
        return ("\n#" + "#".repeat(depth) + " " + name + "\n\n"
                        + paragraphs(command.usageMessage().description())
                        + (command.subcommands().isEmpty() ? "\n```text\n" + synopsis(command) + "\n```\n" : "")
                        + table(rows.stream()
                                .filter(row -> !common || !commonOptions.contains(row))
                                .toList())
                        + (common ? "\nThe [common options](#common-options) apply.\n" : "")
                        + "\n"
                        + paragraphs(command.usageMessage().footer()))
                .replaceAll("\n{3,}", "\n\n")
                .replaceAll("\n+\\z", "\n");
    }

    private static String synopsis(CommandSpec command) {
        return command.qualifiedName()
                + " [OPTIONS]"
                + arguments(command)
                        .filter(argument ->
                                argument.isPositional() || (argument.required() && argument.group() == null))
                        .map(argument -> argument.required() ? " " + label(argument) : " [" + label(argument) + "]")
                        .collect(Collectors.joining());
    }

    private static Stream<ArgSpec> arguments(CommandSpec command) {
        return Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(),
                        command.options().stream()
                                .filter(option -> !option.usageHelp() && !option.versionHelp())
                                .sorted(Comparator.comparing(OptionSpec::longestName)))
                .filter(argument -> !argument.hidden());
    }

    private static String label(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
        }
        String names = String.join(", ", option.names());
        if (option.negatable()) {
            return names.replaceFirst("--(no-)?", "--[no-]");
        }
        String value = option.arity().min() == 0 ? "[" + option.paramLabel() + "]" : option.paramLabel();
        return option.arity().max() == 0 ? names : names + " " + value;
    }

    private static Stream<String> rows(CommandSpec command) {
        return arguments(command)
                .map(argument -> Stream.of(
                                "`" + label(argument) + "`", escape(String.join(" ", argument.description())))
                        .map(cell -> cell.replace("|", "\\|"))
                        .collect(Collectors.joining(" | ", "| ", " |\n")));
    }

    private static String table(List<String> rows) {
        return rows.isEmpty() ? "" : "\n| argument | meaning |\n| --- | --- |\n" + String.join("", rows);
    }

    /** In a help text, the indented lines are examples, and keep their layout. */
    private static String paragraphs(String[] lines) {
        return INDENTED_LINES
                .matcher(String.join("\n", lines).replace("%n", "\n").replace("%%", "%") + "\n")
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null
                                ? escape(found.group())
                                : "\n```text\n" + found.group().indent(-2) + "```\n\n"));
    }

    private static String escape(String text) {
        return CODE_OR_MARKUP
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group().length() > 1
                                ? found.group()
                                : "&#" + found.group().codePointAt(0) + ";"));
    }
}
