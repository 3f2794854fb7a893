package dev.anvil.cli.admin;

import dev.anvil.client.AppCredentials;
import picocli.CommandLine.Command;

/** The former name of {@code anvil user}. Scripts read the key from its output, which therefore keeps its words. */
@Command(name = "apps", aliases = "app", hidden = true)
final class AppCommands extends UserCommands {
    @Override
    String text(AppCredentials key) {
        return "app " + key.name() + " of tenant " + key.tenant()
                + "\nclientId      " + key.clientId()
                + "\nclientSecret  " + key.clientSecret()
                + "\nStore the secret now: it cannot be shown again.";
    }
}
