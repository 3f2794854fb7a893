package dev.anvil.standalone;

import dev.anvil.cli.AnvilCli;
import dev.anvil.cli.UsageErrorHandler;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.model.crypto.SlicingGcmProvider;
import dev.anvil.nativecode.SystemMessages;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.standalone.backup.BackupCommands;
import dev.anvil.standalone.process.ConsoleProcessCommand;
import dev.anvil.standalone.rotation.RotateCommands;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The main class behind {@code anvil up} and the commands that need the secrets of a cluster. It also contains all
 * client commands, because in a container it is the only program.
 */
@Command(
        name = "anvil",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "The part of anvil that runs services. `anvil help` shows all commands.")
public final class StandaloneApplication {
    private static final List<Class<?>> COMMANDS = List.of(
            UpCommand.class,
            JoinCommand.class,
            ConfigCommands.class,
            RecoverCommand.class,
            InviteCommand.class,
            MoveDatabaseCommand.class,
            BackupCommands.class,
            RotateCommands.class,
            MinioServerCommand.class,
            BootstrapCommand.class,
            ConsoleProcessCommand.class);
    private static final Set<String> PROGRAMS = Set.of("anvil", "minio");
    private static final Set<String> GLOBAL_OPTIONS = Set.of("-h", "--help", "-V", "--version");

    private StandaloneApplication() {}

    public static void main(String[] arguments) {
        String[] normalized = normalize(arguments);
        for (Class<?> command : COMMANDS) {
            if (Objects.requireNonNull(command.getAnnotation(Command.class))
                    .name()
                    .equals(normalized[0])) {
                SystemMessages.useEnglish();
                // Nodes connect to each other before their services start.
                SlicingGcmProvider.install();
                // Reading the options of the other commands would prolong the start.
                System.exit(AnvilCli.execute(commandLine(List.of(command)), normalized));
            }
        }
        AnvilCli.main(normalized);
    }

    static CommandLine commandLine() {
        return commandLine(COMMANDS);
    }

    private static CommandLine commandLine(List<Class<?>> subcommands) {
        CommandLine commands = new CommandLine(new StandaloneApplication());
        subcommands.forEach(commands::addSubcommand);
        commands.setExecutionExceptionHandler((failure, failed, _) -> {
            CommandOutputMixin.printFailure(
                    failed, failed.getCommandSpec().qualifiedName(), ErrorMessageFormatter.of(failure));
            return failure instanceof InvalidSettingException
                    ? CommandLine.ExitCode.USAGE
                    : CommandLine.ExitCode.SOFTWARE;
        });
        commands.setParameterExceptionHandler(new UsageErrorHandler());
        commands.setUsageHelpAutoWidth(true);
        return commands;
    }

    /**
     * The command of a container may start with the program's name, and without a subcommand a node is started:
     * {@code anvil --init-cluster}.
     */
    static String[] normalize(String... arguments) {
        List<String> words = new ArrayList<>(Arrays.asList(arguments));
        if (!words.isEmpty() && PROGRAMS.contains(words.getFirst())) {
            words.removeFirst();
        }
        if (words.size() > 1 && words.getFirst().equals("help")) {
            words.removeFirst();
            words.add("--help");
        }
        String command = String.join(" ", words.subList(0, Math.min(3, words.size())));
        for (String name : List.of(BootstrapCommand.NAME, InviteCommand.NAME, MoveDatabaseCommand.NAME)) {
            if ((command + " ").startsWith(name + " ")) {
                // The other commands of the group belong to the client, so the whole name is one word here.
                words.subList(0, name.split(" ", -1).length).clear();
                words.addFirst(name);
            }
        }
        if (command.matches("admin database( -h| --help)?")) {
            // The group has only this command.
            words = List.of(MoveDatabaseCommand.NAME, "--help");
        } else if (command.matches("backup|config|rotate")) {

            words.add("--help");
        }
        if (words.isEmpty() || words.getFirst().startsWith("-") && !GLOBAL_OPTIONS.contains(words.getFirst())) {
            words.addFirst("up");
        }
        return words.toArray(new String[0]);
    }
}
