package dev.anvil.cli.object;

import dev.anvil.model.CommandFailure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that selects a version of an object. */
final class VersionOption {
    @Option(
            names = "--version-id",
            paramLabel = "ID",
            description = "This version of the object, from `anvil ls --versions`.")
    private @Nullable String id;

    /** Returns an empty text for the current version. */
    String id() {
        // The cause is usually a variable that is not set, and the current version is not what was meant.
        if (id != null && id.isEmpty()) {
            throw new CommandFailure("--version-id is empty");
        }
        return id == null ? "" : id;
    }
}
