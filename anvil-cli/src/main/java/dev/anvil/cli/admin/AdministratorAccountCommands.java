package dev.anvil.cli.admin;

import dev.anvil.cli.argument.Expiry;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.AppAdminRole;
import dev.anvil.client.AppInfo;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The former commands for users with an administrative role. They are kept for scripts. */
@Command(
        name = "users",
        aliases = "user",
        hidden = true,
        description = "Manage administrators, which are apps with the role super-admin or read-only-viewer.",
        mixinStandardHelpOptions = true)
final class AdministratorAccountCommands {
    /** The option that selects the tenant of an administrator's app. */
    static final class Owner {
        @Option(
                names = "--tenant",
                paramLabel = "TENANT",
                defaultValue = "default",
                description = "The tenant that owns its app (default: ${DEFAULT-VALUE}).")
        private String tenant = "";
    }

    @Command(
            name = "create",
            description = "Create an administrator. Prints its client id and its secret, which cannot be shown again.",
            mixinStandardHelpOptions = true)
    int create(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin Owner owner,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            defaultValue = "read-only-viewer",
                            description = "read-only-viewer can only read, super-admin can also change everything"
                                    + " (default: ${DEFAULT-VALUE}).")
                    AppAdminRole role,
            @Option(
                            names = "--expires",
                            paramLabel = "WHEN",
                            converter = Expiry.Converter.class,
                            description = "When its credentials expire: 2027-01-31, 30d, or never.")
                    @Nullable
                    Expiry expires) {
        String user = name.value();
        Optional<Instant> expiry = expires == null ? Optional.empty() : expires.at();
        return admin.run(
                server -> server.createApp(owner.tenant, user, role, List.of(), expiry, false),
                created -> "administrator " + created.name() + " (" + role + ")"
                        + "\nclientId      " + created.clientId()
                        + "\nclientSecret  " + created.clientSecret()
                        + "\nStore the secret now, for example with `anvil configure`: it cannot be shown again.");
    }

    @Command(name = "list", aliases = "ls", description = "List the administrators.", mixinStandardHelpOptions = true)
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(AdminServiceClient::administrators, users -> {
            Table table = new Table("NAME", "TENANT", "ROLE", "CLIENT ID", "ENABLED", "EXPIRES");
            users.forEach(user -> table.row(
                    user.name(),
                    user.tenant(),
                    user.role(),
                    user.clientId(),
                    user.enabled(),
                    user.expires() == null ? "never" : user.expires()));
            return table.render();
        });
    }

    @Command(name = "show", description = "Show an administrator.", mixinStandardHelpOptions = true)
    int show(@Mixin AdminCommandMixin admin, @Mixin NameOption name, @Mixin Owner owner) {
        String user = name.value();
        return admin.run(server -> server.app(owner.tenant, user), AppInfo::text);
    }

    @Command(
            name = "update",
            description = "Change the role of an administrator. The last super-admin cannot be changed.",
            mixinStandardHelpOptions = true)
    int update(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin Owner owner,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            required = true,
                            description = "The new role: none, read-only-viewer or super-admin.")
                    AppAdminRole role) {
        String appName = name.value();
        return admin.run(
                server -> server.updateApp(owner.tenant, appName, null, role, null),
                user -> user.name() + " is " + user.role());
    }

    @Command(
            name = "delete",
            description = "Delete an administrator and its credentials. The last super-admin stays.",
            mixinStandardHelpOptions = true)
    int delete(@Mixin AdminCommandMixin admin, @Mixin NameOption name, @Mixin Owner owner) {
        String user = name.value();
        return admin.delete(user, server -> server.deleteApp(owner.tenant, user), user + " deleted");
    }
}
