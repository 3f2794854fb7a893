package dev.anvil.standalone;

import dev.anvil.cli.AnvilCli;
import dev.anvil.cli.UsageErrorHandler;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.standalone.backup.BackupCommands;
import dev.anvil.standalone.process.ConsoleProcessCommand;
import dev.anvil.standalone.rotation.RotateCommands;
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
        description = "The part of anvil that runs services. `anvil help` shows all commands.",
        subcommands = {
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
            ConsoleProcessCommand.class
        })
public final class StandaloneApplication {
    private StandaloneApplication() {}

    public static void main(String[] arguments) {
        IncubatorWarningFilter.remove();
        CommandLine serviceCommands = commandLine();
        NormalizedArguments normalized = NormalizedArguments.of(arguments);
        if (normalized.startWith(serviceCommands.getSubcommands().keySet())) {
            System.exit(serviceCommands.execute(normalized.toArray()));
        }
        AnvilCli.main(normalized.toArray());
    }

    static CommandLine commandLine() {
        CommandLine commands = new CommandLine(new StandaloneApplication());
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
}
