package dev.anvil.cli.admin;

import dev.anvil.admin.v1.UserWithSecret;
import picocli.CommandLine.Command;

/** The former name of {@code anvil user}. Scripts read the key from its output, which therefore keeps its words. */
@Command(name = "apps", aliases = "app", hidden = true)
class FormerUserCommands extends UserCommands {
    @Override
    String text(UserWithSecret key) {
        return "app " + key.getUser().getName() + " of tenant " + key.getUser().getTenantName()
                + "\nclientId      " + key.getUser().getClientId()
                + "\nclientSecret  " + key.getClientSecret()
                + "\nStore the secret now: it cannot be shown again.";
    }
}
