package dev.anvil.cli;

import java.io.PrintWriter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The version, which the build writes into the jar. {@code anvil version} and {@code anvil --version} print it. */
@Command(name = "version", description = "Print the version.")
final class VersionCommand implements IVersionProvider, Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public String[] getVersion() {
        return new String[] {
            "anvil "
                    + Optional.ofNullable(VersionCommand.class.getPackage().getImplementationVersion())
                            .orElse("development")
        };
    }

    @Override
    public void run() {
        if (spec == null) {
            throw new IllegalStateException("only available on a command line");
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println(getVersion()[0]);
        out.flush();
    }
}
