package dev.anvil.cli;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.status.EnumWords;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Parses the command line, runs one command and returns the exit code. */
public final class AnvilCli {
    /**
     * The logger of gRPC is off, because the commands report failures themselves. It is kept in a field, because a
     * logger without references loses its level.
     */
    private static final Logger GRPC_LOGGER = Logger.getLogger("io.grpc");

    private AnvilCli() {}

    public static void main(String[] arguments) {
        // AWS's SDK and Netty log through SLF4J, which would search for a provider and report the result.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        System.exit(arguments.length == 0 ? execute("help") : execute(arguments));
    }

    public static int execute(String... arguments) {
        GRPC_LOGGER.setLevel(Level.OFF);
        // The option belongs to the root command, which would be created with all subcommands.
        String[] words = List.of(arguments).equals(List.of("--version")) ? new String[] {"version"} : arguments;
        return execute(commandLine(words), words);
    }

    /** Runs a command, which fails if its output was lost. */
    public static int execute(CommandLine commands, String[] arguments) {
        int exitCode = commands.execute(arguments);
        if (exitCode == 0 && System.out.checkError() && outputIsAFile()) {
            CommandOutputMixin.printFinalFailure(commands, "cannot write the output: its disk may be full");
            return CommandLine.ExitCode.SOFTWARE;
        }
        return exitCode;
    }

    /** A pipe has no position. Its reader may end early on purpose, as {@code head} does. */
    private static boolean outputIsAFile() {
        try {
            return new FileOutputStream(FileDescriptor.out).getChannel().position() >= 0;
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns the client commands that these arguments need; without arguments all of them. */
    public static CommandLine commandLine(String... arguments) {
        CommandLine commands = LazyCommandTree.of(AnvilCommand.class, List.of(arguments));
        commands.getCommandSpec()
                .usageMessage()
                .sectionKeys(List.of("overview"))
                .sectionMap(Map.of("overview", _ -> HelpCommand.overview()));
        commands.registerConverter(AdminRole.class, AnvilCli::parseRole);
        commands.registerConverter(Long.TYPE, AnvilCli::parseWholeNumber);
        commands.registerConverter(Integer.TYPE, text -> Math.toIntExact(parseWholeNumber(text)));
        commands.setExecutionExceptionHandler((failure, command, _) -> {
            CommandOutputMixin.printFinalFailure(
                    command,
                    ConnectionOptions.diagnose(command.getCommandSpec(), failure)
                            .orElseGet(() -> ErrorMessageFormatter.of(failure)));
            return CommandLine.ExitCode.SOFTWARE;
        });
        commands.setParameterExceptionHandler(new UsageErrorHandler());
        // Keys and the names of files may begin with @.
        commands.setExpandAtFiles(false);
        commands.setUsageHelpAutoWidth(true);
        commands.setUsageHelpLongOptionsMaxWidth(26);
        commands.setAbbreviatedSubcommandsAllowed(false);
        return commands;
    }

    private static long parseWholeNumber(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw new TypeConversionException("'" + text + "' is not a whole number");
        }
    }

    private static AdminRole parseRole(String text) {
        return EnumWords.parse(AdminRole.class, text.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> new TypeConversionException(
                        "expected none, read-only-viewer or super-admin, not '" + text + "'"));
    }
}
