package dev.anvil.cli.admin;

import dev.anvil.admin.v1.AppWithSecret;
import picocli.CommandLine.Command;

/** The former name of {@code anvil user}. Scripts read the key from its output, which therefore keeps its words. */
@Command(name = "apps", aliases = "app", hidden = true)
class FormerUserCommands extends UserCommands {
    @Override
    String text(AppWithSecret key) {
        return "app " + key.getApp().getName() + " of tenant " + key.getApp().getTenantName()
                + "\nclientId      " + key.getApp().getClientId()
                + "\nclientSecret  " + key.getClientSecret()
                + "\nStore the secret now: it cannot be shown again.";
    }
}
