package dev.anvil.cli.output;

import dev.anvil.client.Json;
import dev.anvil.model.HumanReadableText;
import java.io.PrintWriter;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code --json} option and the output of a command. */
public final class CommandOutputMixin {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    /** Prints the result as JSON, or as text whose control characters are escaped apart from its lines and colours. */
    public void show(@Nullable Object result, Supplier<String> text) {
        PrintWriter out = commandLine().getOut();
        out.println(
                json
                        ? Json.of(result)
                        : TextStyle.escapedLines(text.get().stripTrailing(), StandardStream.OUT.hasColours()));
        out.flush();
    }

    /**
     * Prints one of many results in one line. Returns false if the output is closed, such as a pipe to {@code head}.
     */
    public boolean showLine(Object result, Supplier<String> text) {
        PrintWriter out = commandLine().getOut();
        out.println(json ? Json.inOneLine(result) : HumanReadableText.escaped(text.get()));
        // System.out hides its failures from the writer.
        return !out.checkError() && !System.out.checkError();
    }

    /** Prints a line before the result. With {@code --json} it goes to standard error. */
    public void line(String text) {
        PrintWriter writer = json ? commandLine().getErr() : commandLine().getOut();
        writer.println(HumanReadableText.escaped(text));
        writer.flush();
    }

    /** Like {@link #line}, but keeps the lines and the colours of a table. */
    public void lines(String text) {
        PrintWriter writer = json ? commandLine().getErr() : commandLine().getOut();
        writer.println(TextStyle.escapedLines(text, StandardStream.OUT.hasColours()));
        writer.flush();
    }

    /** Prints a remark to standard error, so that it is not part of the result. */
    public void remark(String text) {
        commandLine().getErr().println(TextStyle.FAINT.on(StandardStream.ERR, HumanReadableText.escaped(text)));
        commandLine().getErr().flush();
    }

    /** Reports a failure after which the command continues. */
    public void failure(String message) {
        printFailure(commandLine(), "anvil", HumanReadableText.escaped(message));
    }

    /** Reports the failure that ends a command. Its message can have several lines, and quote the server. */
    public static void printFinalFailure(CommandLine command, String message) {
        printFailure(
                command,
                "anvil",
                message.lines().map(HumanReadableText::escaped).collect(Collectors.joining("\n")));
    }

    public static void printFailure(CommandLine command, String name, String message) {
        command.getErr()
                .println(TextStyle.BAD.on(StandardStream.ERR, name + ":") + " "
                        + HumanReadableText.escapedLines(message));
        command.getErr().flush();
    }

    private CommandLine commandLine() {
        if (spec == null) {
            throw new IllegalStateException("only available on a command line");
        }
        return spec.commandLine();
    }
}
