package dev.anvil.cli;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "completion",
        description = "Print a completion script for bash and zsh.",
        footer = {"", "In ~/.bashrc or ~/.zshrc:", "  source <(anvil completion)"})
public final class CompletionCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        if (spec == null) {
            throw new IllegalStateException("only available on a command line");
        }
        var out = spec.commandLine().getOut();
        out.print(AutoComplete.bash("anvil", spec.root().commandLine()));
        out.flush();
        return 0;
    }
}
