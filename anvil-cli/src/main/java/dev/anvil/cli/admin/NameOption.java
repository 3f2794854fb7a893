package dev.anvil.cli.admin;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The name after a command. It can also be an option, as in {@code anvil admin regions create --name NAME}. */
final class NameOption {
    @Option(names = "--name", paramLabel = "NAME", hidden = true)
    private @Nullable String option;

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "The name.")
    private @Nullable String parameter;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    String value() {
        String name = option == null ? parameter : option;
        if (spec != null && (name == null || name.isBlank() || (option != null && parameter != null))) {
            throw new ParameterException(spec.commandLine(), "give exactly one NAME");
        }
        return String.valueOf(name);
    }
}
