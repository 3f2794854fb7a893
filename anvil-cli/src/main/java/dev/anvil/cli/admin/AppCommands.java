package dev.anvil.cli.admin;

import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.argument.Expiry;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AppAdminRole;
import dev.anvil.client.AppCredentials;
import dev.anvil.client.AppInfo;
import dev.anvil.client.ClientFailure;
import dev.anvil.model.AppPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for apps. */
@Command(
        name = "apps",
        aliases = "app",
        description = "Manage apps, which have credentials and policies.",
        mixinStandardHelpOptions = true)
final class AppCommands {
    /** The option that selects the tenant of an app. */
    static final class Owner {
        @Option(
                names = "--tenant",
                paramLabel = "TENANT",
                required = true,
                description = "The tenant that owns the app.")
        private String tenant = "";
    }

    /** The credentials of an app that exists at another site, so that its clients can use both. */
    static final class ExistingCredentials {
        @Option(
                names = "--client-id",
                paramLabel = "ID",
                required = true,
                description = "Use this client id instead of a new one, for example that of the app at another site.")
        private String clientId = "";

        @Option(
                names = "--client-secret",
                paramLabel = "SECRET",
                required = true,
                interactive = true,
                arity = "0..1",
                prompt = "Client secret: ",
                description = "The secret for it. Without a value, the command asks for it.")
        private String clientSecret = "";
    }

    @Command(
            name = "create",
            description = "Create an app. Prints its client id and its secret, which cannot be shown again.",
            mixinStandardHelpOptions = true)
    int create(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin Owner owner,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            defaultValue = "none",
                            description = "Its administrative role: none, read-only-viewer or super-admin"
                                    + " (default: ${DEFAULT-VALUE}).")
                    AppAdminRole role,
            @Option(
                            names = "--policy",
                            paramLabel = "ACTION|RESOURCE",
                            description = "A policy, for example 'object:*|photos/*'; can be repeated.")
                    @Nullable
                    List<AppPolicy> policies,
            @Option(
                            names = "--expires",
                            paramLabel = "WHEN",
                            converter = Expiry.Converter.class,
                            description = "When its credentials expire: 2027-01-31, 30d, or never.")
                    @Nullable
                    Expiry expires,
            @Option(
                            names = "--root",
                            description = "The app is the root user of the tenant, which has all permissions in it."
                                    + " A tenant has at most one.")
                    boolean root,
            @ArgGroup(exclusive = false) @Nullable ExistingCredentials existing) {
        String app = name.value();
        return admin.run(
                server -> server.createApp(
                        owner.tenant,
                        app,
                        role,
                        policies == null ? List.of() : policies,
                        expires == null ? Optional.empty() : expires.at(),
                        root,
                        existing == null ? "" : existing.clientId,
                        existing == null ? "" : existing.clientSecret),
                AppCommands::text);
    }

    private static String text(AppCredentials secret) {
        return "app " + secret.name() + " of tenant " + secret.tenant()
                + "\nclientId      " + secret.clientId()
                + "\nclientSecret  " + secret.clientSecret()
                + "\nStore the secret now: it cannot be shown again.";
    }

    @Command(
            name = "list",
            description = "List the apps of a tenant with their policies.",
            mixinStandardHelpOptions = true)
    int list(
            @Mixin AdminCommandMixin admin,
            @Option(
                            names = "--tenant",
                            paramLabel = "TENANT",
                            required = true,
                            description = "The tenant that owns the apps.")
                    String tenant) {
        return admin.run(server -> server.apps(tenant), apps -> {
            Table table = new Table("NAME", "CLIENT ID", "ROLE", "POLICIES");
            apps.forEach(app -> table.row(
                    app.name(),
                    app.clientId(),
                    app.role(),
                    app.policies().stream().map(AppPolicy::toString).collect(Collectors.joining(" "))));
            return table.render();
        });
    }

    @Command(
            name = "show",
            description = "Show an app and its policies, without its secret.",
            mixinStandardHelpOptions = true)
    int show(@Mixin AdminCommandMixin admin, @Mixin NameOption name, @Mixin Owner owner) {
        String app = name.value();
        return admin.run(server -> server.app(owner.tenant, app), AppInfo::text);
    }

    /** Mutually exclusive options. */
    static final class State {
        @Option(names = "--disable", required = true, description = "Reject its credentials.")
        private boolean disable;

        @Option(names = "--enable", required = true, description = "Accept its credentials again.")
        private boolean enable;
    }

    @Command(
            name = "update",
            description = "Enable or disable an app, or change its role or expiry. Takes effect within two seconds.",
            mixinStandardHelpOptions = true)
    int update(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin Owner owner,
            @ArgGroup @Nullable State state,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            description = "Its administrative role: none, read-only-viewer or super-admin.")
                    @Nullable
                    AppAdminRole role,
            @Option(
                            names = "--expires",
                            paramLabel = "WHEN",
                            converter = Expiry.Converter.class,
                            description =
                                    "When its credentials expire: 2027-01-31, 2027-01-31T12:00:00Z, 30d, or never.")
                    @Nullable
                    Expiry expires) {
        String app = name.value();
        if (state == null && role == null && expires == null) {
            throw new ClientFailure("nothing to change: give --enable, --disable, --role or --expires");
        }
        return admin.run(
                server -> server.updateApp(
                        owner.tenant,
                        app,
                        state == null ? null : state.enable,
                        role,
                        expires == null ? null : expires.at()),
                AppInfo::text);
    }

    @Command(
            name = "reset-secret",
            description = "Replace the secret of an app. The old one is invalid immediately.",
            mixinStandardHelpOptions = true)
    int resetSecret(@Mixin AdminCommandMixin admin, @Mixin NameOption name, @Mixin Owner owner) {
        String app = name.value();
        return admin.run(server -> server.resetSecret(owner.tenant, app), AppCommands::text);
    }

    @Command(
            name = "rotate",
            description = "Create a new secret for an app. The old secrets stay valid for a limited time.",
            mixinStandardHelpOptions = true)
    int rotate(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin Owner owner,
            @Option(
                            names = "--overlap",
                            paramLabel = "DURATION",
                            defaultValue = "24h",
                            converter = DurationConverter.class,
                            description =
                                    "How long the old secrets stay valid, at most 90d (default: ${DEFAULT-VALUE}).")
                    Duration overlap) {
        String app = name.value();
        return admin.run(
                server -> server.rotateSecret(owner.tenant, app, overlap),
                secret -> text(secret)
                        + " Older secrets expire automatically; `apps reset-secret` invalidates them immediately.");
    }

    @Command(
            name = "delete",
            description = "Delete an app. Its credentials stop working.",
            mixinStandardHelpOptions = true)
    int delete(@Mixin AdminCommandMixin admin, @Mixin NameOption name, @Mixin Owner owner) {
        String app = name.value();
        return admin.delete(
                app,
                server -> server.deleteApp(owner.tenant, app),
                "app " + app + " of tenant " + owner.tenant + " deleted");
    }
}
