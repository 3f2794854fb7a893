package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.cli.AnvilCli;
import dev.anvil.testkit.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Documents, messages, scripts and long checks mention only commands and options that exist. */
class CommandMentionsTest {
    private static final Pattern TEXT_FILE = Pattern.compile(".*\\.(md|java|sql|proto|html|js|sh|ya?ml|txt|service)");

    /** These hold what builds and runs have created. */
    private static final Pattern SKIPPED_FOLDER = Pattern.compile("target|anvil-data|\\.(?!github).*");

    /** A command in code quotes, at the beginning of a line or an example, or after an operator of the shell. */
    private static final Pattern IN_TEXT = Pattern.compile(
            "(?:^ *|`|\\./|<code>|@code |\"  |command\\(['|]|(?:\\||&&|--|sudo) )anvil (?![a-z ]+: )([a-z][^`\"|;&#<>()}\\\\]*)");

    /** The literal arguments with which a test runs a command, or a command suggests another. */
    private static final Pattern IN_CALL = Pattern.compile("(?:\\.anvil|history\\.command)\\(((?:\"[^\"]*\"(?:, )?)+)");

    private static final Set<String> FOR_DEVELOPERS = Set.of("test", "docs", "bench", "package");

    private static final Map<String, CommandSpec> COMMANDS = new HashMap<>();

    static {
        add(StandaloneApplication.commandLine());
        add(AnvilCli.commandLine());
    }

    private static void add(CommandLine command) {
        COMMANDS.put(command.getCommandSpec().qualifiedName(), command.getCommandSpec());
        command.getSubcommands().values().forEach(CommandMentionsTest::add);
    }

    @Test
    void mentionedCommandsExist() throws IOException {
        List<String> unknown = new ArrayList<>();
        List<File> files = textFiles(Checkout.root().toFile()).toList();
        for (File file : files) {
            Files.readString(file.toPath())
                    .lines()
                    .flatMap(CommandMentionsTest::unknownIn)
                    .forEach(mention -> unknown.add(file.getName() + ": anvil " + mention));
        }

        assertThat(files).extracting(File::getName).contains("README.md", "UpCommand.java");
        assertThat(unknown).isEmpty();
    }

    @Test
    void findsUnknownCommandsAndOptions() {
        for (String wrong : List.of("list", "admin nodes forget", "status --all")) {
            assertThat(unknownIn("Run `anvil " + wrong + "` or `anvil ls photos --json`."))
                    .containsExactly(wrong);
        }
    }

    @Test
    void helpNamesTheCommandsOfClientAndServerOnOneScreen() {
        String help = AnvilCli.commandLine().getUsageMessage();
        Stream<String> named = Pattern.compile("(?m)(?<=^  )\\w+|(?<=also: )[^)]+")
                .matcher(help)
                .results()
                .flatMap(found -> Stream.of(found.group().split(", ")));

        assertThat(help.lines()).hasSizeLessThan(24).allMatch(line -> line.length() < 80);
        assertThat(Stream.concat(named, Stream.of("help", "version", "completion", "server")))
                .containsExactlyInAnyOrderElementsOf(COMMANDS.values().stream()
                        .filter(command -> command.qualifiedName().matches("anvil \\S+")
                                && !command.usageMessage().hidden())
                        .map(command -> command.name())
                        .toList());
    }

    private static Stream<File> textFiles(File file) {
        if (!file.isDirectory()) {
            return TEXT_FILE.matcher(file.getName()).matches() ? Stream.of(file) : Stream.empty();
        }
        return Stream.of(Objects.requireNonNull(file.listFiles()))
                .filter(child -> !SKIPPED_FOLDER.matcher(child.getName()).matches())
                .flatMap(CommandMentionsTest::textFiles);
    }

    private static Stream<String> unknownIn(String line) {
        if (!line.contains("anvil") && !line.contains(".command(")) {
            return Stream.empty();
        }
        return Stream.of(IN_TEXT, IN_CALL)
                .flatMap(pattern -> pattern.matcher(line).results())
                .map(found -> found.group(1))
                .filter(mention ->
                        !exists(List.of(mention.replaceAll("[\"',]", "").split(" +"))));
    }

    private static boolean exists(List<String> words) {
        int length = words.size();
        while (length > 0 && !COMMANDS.containsKey("anvil " + String.join(" ", words.subList(0, length)))) {
            length--;
        }
        CommandSpec command = COMMANDS.get("anvil " + String.join(" ", words.subList(0, length)));
        if (command == null) {
            return FOR_DEVELOPERS.contains(words.getFirst());
        }
        List<String> rest = words.subList(length, words.size());
        if (!command.subcommands().isEmpty()) {
            return rest.isEmpty() || !rest.getFirst().matches("[a-z].*");
        }
        return rest.stream()
                .filter(word -> word.matches("--[a-z].*"))
                .map(word -> word.replaceFirst("[^a-z0-9-].*", ""))
                .allMatch(option -> command.optionsMap().containsKey(option)
                        || command.negatedOptionsMap().containsKey(option));
    }
}
