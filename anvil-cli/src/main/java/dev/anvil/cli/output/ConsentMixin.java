package dev.anvil.cli.output;

import dev.anvil.model.CommandFailure;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The options of a command that gives up data for good: it shows what would be lost, and asks. */
public final class ConsentMixin {
    @Option(names = "--dry-run", description = "Only show what would happen.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Do not ask.")
    private boolean confirmed;

    public boolean isDryRun() {
        return dryRun;
    }

    /**
     * Returns false after a dry run, whose result it has printed, and throws if the consent is missing.
     *
     * @param loss returns sentences, or an empty text if there is no reason to ask; not called for {@code --yes} alone
     */
    public boolean permits(CommandOutputMixin output, Supplier<String> loss) {
        if (confirmed && !dryRun) {
            return true;
        }
        String text = loss.get();
        if (dryRun) {
            output.show(
                    Map.of("dryRun", true, "loss", text),
                    () -> (text.isEmpty() ? "No data would be lost." : text) + "\ndry run: nothing was changed");
        } else if (!text.isEmpty()) {
            output.lines(text);
            require();
        }
        return !dryRun;
    }

    /** Asks, unless {@code --yes} was given. */
    public void require() {
        if (!confirmed) {
            ask();
        }
    }

    /** Throws unless a person agrees. */
    public static void ask() {
        if (!Terminal.confirm("Continue?")) {
            throw new CommandFailure("nothing was changed: to continue, repeat the command with --yes");
        }
    }
}
