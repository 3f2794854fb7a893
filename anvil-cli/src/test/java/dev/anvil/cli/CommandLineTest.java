package dev.anvil.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.cli.training.AotCacheTrainingRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CommandLineTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... arguments) {
        return AnvilCli.commandLine(arguments)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
    }

    @Test
    void helpFollowsAllWordsOfACommand() {
        assertThat(run("help", "admin", "drives")).isZero();
        assertThat(out.toString()).contains("Usage: anvil admin drives");
        assertThat(run("help", "admin", "drivs")).isEqualTo(2);
    }

    @Test
    void everyCommandHasOneNameADescriptionAndExamplesThatFitATerminal() {
        Deque<CommandLine> open = new ArrayDeque<>(List.of(AnvilCli.commandLine()));
        while (!open.isEmpty()) {
            CommandLine command = open.pop();
            assertThat(command.getCommandSpec().usageMessage().description())
                    .as(command.getCommandSpec().qualifiedName())
                    .isNotEmpty();
            assertThat(command.getCommandSpec().usageMessage().footer())
                    .filteredOn(line -> line.startsWith("  "))
                    .allMatch(line -> line.length() < 80);
            assertThat(command.getCommandSpec().aliases()).isEmpty();
            open.addAll(command.getSubcommands().values());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bucket",
                "mb",
                "admin regions create",
                "admin regions create one two",
                "object head bucket-without-key",
                "admin tasks list --state asleep",
                "user test a s3:GetObject",
                "admin tenants destroy --now",
                "user update web --tenant t --enable --disable",
                "admin tasks show first",
                "restore photos",
                "restore photos --to 25:00",
                "history photos --retention soon",
                "snapshot schedule photos often",
                "diff photos@ photos",
                "object purge photos"
            })
    void invalidUsageExitsWithTwoAndExplainsTheCommand(String line) {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(err.toString()).containsAnyOf("Usage: anvil", "Did you mean").doesNotContain("Exception");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "user update web --tenant t --expires never --disable",
                "user update web --tenant t --expires 2027-01-31 --role super-admin",
                "user create web --tenant t --expires 30d --policy object:*|photos/*",
                "user rotate web --tenant t --overlap 7d",
                "user create alice --role read-only-viewer --expires 2027-01-31T12:00:00Z",
                "admin tenants update t --quota-bytes 2TiB --quota-objects none",
                "admin regions create europe-west-1",
                "admin regions create --name europe-west-1",
                "mb photos",
                "snapshot create photos first",
                "undelete photos/cat.jpg",
                "admin tasks list --type reclaim-blob --state dead-letter",
                "user test a object:read b/k --tenant t"
            })
    void acceptsTheDocumentedOptions(String line) {
        CommandLine.ParseResult parsed = AnvilCli.commandLine().parseArgs(line.split(" "));
        assertThat(parsed.errors()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    ls --dta /tmp/x        | anvil ls: unknown option '--dta'. Did you mean --data?
                    sync --delte           | anvil sync: unknown option '--delte'. Did you mean --delete?
                    cp a b --rec           | anvil cp: unknown option '--rec'. Did you mean --recursive?
                    ls --password=secret   | anvil ls: unknown option '--password'
                    buckt list             | anvil: unknown command 'buckt'. Did you mean `anvil bucket`?
                    upload a b             | anvil: unknown command 'upload'. Did you mean `anvil cp`?
                    bucket list            | anvil bucket: unknown command 'list'. Did you mean `anvil ls`?
                    admin node list        | anvil admin: unknown command 'node'. Did you mean `anvil admin nodes`?
                    snyc a b               | anvil: unknown command 'snyc'. Did you mean `anvil sync`?
                    watch photos           | anvil: unknown command 'watch'. Did you mean `anvil bucket watch`?
                    events status          | anvil: unknown command 'events'. Did you mean `anvil admin events`?
                    upp                    | anvil: unknown command 'upp'. Did you mean `anvil up`?
                    admin tenants destroy  | anvil admin tenants: unknown command 'destroy'
                    """)
    void mistypedWordGetsASuggestionInThreeLines(String line, String message) {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(err.toString().lines()).hasSize(3).first().isEqualTo(message);
    }

    @Test
    void commandThatIsCreatedAloneHasTheSameHelp() {
        Deque<CommandLine> open = new ArrayDeque<>(List.of(AnvilCli.commandLine()));
        while (!open.isEmpty()) {
            CommandLine command = open.pop();
            open.addAll(command.getSubcommands().values());
            String[] path = command.getCommandSpec().qualifiedName().split(" ", -1);
            String[] names = Arrays.copyOfRange(path, 1, path.length);
            CommandLine alone = AnvilCli.commandLine(names);
            for (String name : names) {
                alone = Objects.requireNonNull(alone.getSubcommands().get(name));
            }
            assertThat(alone.getHelp().parameterList() + alone.getHelp().optionList())
                    .isEqualTo(command.getHelp().parameterList()
                            + command.getHelp().optionList());
            assertThat(alone.getSubcommands().keySet())
                    .isEqualTo(command.getSubcommands().keySet());
        }
        assertThat(AnvilCli.commandLine("admin", "audit").getSubcommands()).containsOnlyKeys("admin");
    }

    @Test
    void allCommandsOfTheTrainingRunSucceed(@TempDir Path folder) throws IOException {
        assertThat(AotCacheTrainingRun.run(folder)).isTrue();
    }

    @Test
    void unreachableServerExitsWithOneAndPrintsOneLine(@TempDir Path folder) {
        assertThat(run("ls", "--data", folder.toString())).isEqualTo(1);
        assertThat(err.toString())
                .startsWith("anvil: ")
                .contains("anvil up --data")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "user update web --tenant t",
                "admin tenants update t",
                "admin buckets update b",
            })
    void updateWithoutOptionsIsRefusedAndListsThem(String line) {
        assertThat(run(line.split(" "))).isEqualTo(1);
        assertThat(err.toString())
                .startsWith("anvil: nothing to change: give --")
                .hasLineCount(1);
    }

    @Test
    void statusOfAnEmptyFolderIsStopped(@TempDir Path folder) {
        assertThat(run("status", "--json", "--data", folder.toString())).isEqualTo(1);
        assertThat(out.toString()).contains("\"running\": false", "\"state\": \"stopped\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"version", "--version"})
    void printsTheVersion(String argument) {
        assertThat(run(argument)).isZero();
        assertThat(out.toString()).startsWith("anvil ");
    }
}
