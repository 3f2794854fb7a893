package dev.anvil.cli.admin;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.DeleteUserRequest;
import dev.anvil.admin.v1.GetUserRequest;
import dev.anvil.admin.v1.ListAdministratorsRequest;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.RotateSecretRequest;
import dev.anvil.admin.v1.TestPolicyResponse;
import dev.anvil.admin.v1.UpdateUserRequest;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.argument.Expiry;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.client.MessageFields;
import dev.anvil.client.ShortPolicies;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.ShortPolicy;
import dev.anvil.status.EnumWords;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for people and programs. */
@Command(
        name = "user",
        description = "Manage the people and programs that have an access key, and their permissions.",
        footer = {
            "",
            "Examples:",
            "  anvil user create web --write photos --read documents/public",
            "  anvil user grant web --policy ./backups.json",
            "  anvil user test web s3:GetObject photos/cat.jpg",
            "  anvil user create alice --role super-admin --manage '*'"
        })
public final class UserCommands {
    /** The credentials of a user that exists at another site, so that its clients can use both. */
    static final class ExistingCredentials {
        @Option(
                names = "--access-key",
                paramLabel = "ID",
                required = true,
                description = "Use this access key instead of a new one, for example that of the user at another site.")
        private String clientId = "";

        @Option(
                names = {"--secret-key", "--client-secret"},
                paramLabel = "SECRET",
                required = true,
                interactive = true,
                arity = "0..1",
                prompt = "Secret key: ",
                description = "The secret for it. Without a value, the command asks for it.")
        private String clientSecret = "";
    }

    @Command(
            name = "create",
            description = "Create a user. Prints its access key and its secret key, which cannot be shown again.")
    int create(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin TenantOption tenant,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            description = "Its administrative role: none, read-only-viewer or super-admin"
                                    + " (default: none).")
                    @Nullable
                    AdminRole role,
            @Mixin PermissionOptions permissions,
            @Option(
                            names = "--expires",
                            paramLabel = "WHEN",
                            converter = Expiry.Converter.class,
                            description = "When its credentials expire: 2027-01-31, 30d, or never.")
                    @Nullable
                    Expiry expires,
            @Option(
                            names = "--root",
                            description = "It is the root user of the tenant, which has all permissions in it."
                                    + " A tenant has at most one.")
                    boolean root,
            @ArgGroup(exclusive = false) @Nullable ExistingCredentials existing) {
        String user = name.value();
        List<UserPolicies.Requested> policies = permissions.policies();
        return admin.run(
                server -> {
                    UserWithSecret created = server.users()
                            .createUser(CreateUserRequest.newBuilder()
                                    .setTenant(tenant.name(server))
                                    .setName(user)
                                    .setAdminRole(role == null ? AdminRole.ADMIN_ROLE_NONE : role)
                                    .setExpiresMillis(expires == null ? 0 : expires.millis())
                                    .setRoot(root)
                                    .setClientId(existing == null ? "" : existing.clientId)
                                    .setClientSecret(existing == null ? "" : existing.clientSecret)
                                    .build());
                    grantOrDelete(server, created, policies);
                    return created;
                },
                UserCommands::text);
    }

    /** A policy that is refused must not leave a user behind whose secret was never shown. */
    private static void grantOrDelete(
            AdminClient server, UserWithSecret created, List<UserPolicies.Requested> policies) {
        try {
            new UserPolicies(
                            server,
                            created.getUser().getTenantName(),
                            created.getUser().getName())
                    .grant(policies);
        } catch (RuntimeException e) {
            var _ = server.users()
                    .deleteUser(DeleteUserRequest.newBuilder()
                            .setTenant(created.getUser().getTenantName())
                            .setName(created.getUser().getName())
                            .build());
            throw e;
        }
    }

    private static String text(UserWithSecret key) {
        return "user " + key.getUser().getName() + " of tenant " + key.getUser().getTenantName()
                + "\naccess key  " + key.getUser().getClientId()
                + "\nsecret key  " + key.getClientSecret()
                + "\nStore the secret key now: it cannot be shown again.";
    }

    @Command(name = "list", description = "List the users.")
    int list(@Mixin AdminCommandMixin admin, @Mixin TenantOption tenant) {
        return admin.run(server -> Listings.users(server, tenant.name(server)), users -> {
            Table table = new Table("NAME", "ACCESS KEY", "ROLE", "ENABLED", "EXPIRES");
            users.forEach(user -> table.row(
                    user.getName(),
                    user.getClientId(),
                    EnumWords.of(user.getAdminRole()),
                    user.getEnabled(),
                    expiry(user)));
            return table.render();
        });
    }

    @Command(name = "administrators", description = "List the users of all tenants that have an administrative role.")
    int administrators(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server -> server.users()
                        .listAdministrators(ListAdministratorsRequest.getDefaultInstance())
                        .getUsersList(),
                users -> {
                    Table table = new Table("NAME", "TENANT", "ACCESS KEY", "ROLE", "ENABLED", "EXPIRES");
                    users.forEach(user -> table.row(
                            user.getName(),
                            user.getTenantName(),
                            user.getClientId(),
                            EnumWords.of(user.getAdminRole()),
                            user.getEnabled(),
                            expiry(user)));
                    return table.render();
                });
    }

    @Command(name = "show", description = "Show a user and its permissions.")
    int show(@Mixin AdminCommandMixin admin, @Mixin NameOption name, @Mixin TenantOption tenant) {
        String user = name.value();
        return admin.send(server -> showUser(admin, server, tenant.name(server), user));
    }

    @Command(name = "grant", description = "Give a user further permissions.")
    int grant(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin TenantOption tenant,
            @Mixin PermissionOptions permissions) {
        List<UserPolicies.Requested> requested = permissions.atLeastOnePolicy();
        String user = name.value();
        return admin.send(server -> {
            new UserPolicies(server, tenant.name(server), user).grant(requested);
            try {
                return showUser(admin, server, tenant.name(server), user);
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.PERMISSION_DENIED) {
                    throw e;
                }
                // The permission policy:grant is sufficient to pass permissions on, but not to read a user.
                return admin.show(Map.of("name", user), _ -> "permissions granted to user " + user);
            }
        });
    }

    @Command(name = "revoke", description = "Take permissions back, with the options that granted them.")
    int revoke(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin TenantOption tenant,
            @Mixin PermissionOptions permissions) {
        List<UserPolicies.Requested> requested = permissions.atLeastOnePolicy();
        String user = name.value();
        return admin.send(server -> {
            new UserPolicies(server, tenant.name(server), user).revoke(requested);
            return showUser(admin, server, tenant.name(server), user);
        });
    }

    private static int showUser(AdminCommandMixin admin, AdminClient server, String tenant, String name) {
        User user = server.users()
                .getUser(GetUserRequest.newBuilder()
                        .setTenant(tenant)
                        .setName(name)
                        .build());
        List<String> permissions = new UserPolicies(server, tenant, name).inWords();
        Map<String, @Nullable Object> fields = MessageFields.of(user);
        fields.put("permissions", permissions);
        return admin.show(
                fields,
                _ -> describe(user) + "\npermissions    " + UserPolicies.text(permissions, "\n               "));
    }

    @Command(
            name = "test",
            description = {
                "Say whether a user may do something, and why. Exit code 0: allowed; 3: denied.",
                "All policies count: those of the user, its groups and the bucket, and the permissions boundary."
            })
    int test(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "NAME", description = "The user.") String user,
            @Parameters(paramLabel = "ACTION", description = "An action of IAM, such as s3:GetObject.") String action,
            @Parameters(paramLabel = "BUCKET[/KEY]", description = "The bucket or the object.") String resource,
            @Mixin TenantOption tenant) {
        TestPolicyResponse answer = admin.send(server -> server.users()
                .testPolicy(PolicyRequest.newBuilder()
                        .setTenant(tenant.name(server))
                        .setUser(user)
                        .setPolicy(ShortPolicies.message(new ShortPolicy(action, resource)))
                        .build()));
        admin.show(answer, result -> (result.getAllowed() ? "allowed: " : "denied: ") + result.getReason());
        return answer.getAllowed() ? 0 : 3;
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
            description = "Enable or disable a user, or change its role or expiry. Takes effect within two seconds.")
    int update(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin TenantOption tenant,
            @ArgGroup @Nullable State state,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            description = "Its administrative role: none, read-only-viewer or super-admin.")
                    @Nullable
                    AdminRole role,
            @Option(
                            names = "--expires",
                            paramLabel = "WHEN",
                            converter = Expiry.Converter.class,
                            description =
                                    "When its credentials expire: 2027-01-31, 2027-01-31T12:00:00Z, 30d, or never.")
                    @Nullable
                    Expiry expires) {
        String user = name.value();
        if (state == null && role == null && expires == null) {
            throw new CommandFailure("nothing to change: give --enable, --disable, --role or --expires");
        }
        var request = UpdateUserRequest.newBuilder().setName(user);
        if (state != null) {
            request.setEnabled(state.enable);
        }
        Optional.ofNullable(role).ifPresent(request::setAdminRole);
        Optional.ofNullable(expires).map(Expiry::millis).ifPresent(request::setExpiresMillis);
        return admin.run(
                server -> server.users()
                        .updateUser(request.setTenant(tenant.name(server)).build()),
                UserCommands::describe);
    }

    @Command(name = "reset-secret", description = "Replace the secret of a user. The old one is invalid immediately.")
    int resetSecret(@Mixin AdminCommandMixin admin, @Mixin NameOption name, @Mixin TenantOption tenant) {
        String user = name.value();
        return admin.run(
                server -> server.users()
                        .resetSecret(ResetSecretRequest.newBuilder()
                                .setTenant(tenant.name(server))
                                .setName(user)
                                .build()),
                UserCommands::text);
    }

    @Command(
            name = "rotate",
            description = "Create a new secret for a user. The old secrets stay valid for a limited time.")
    int rotate(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin TenantOption tenant,
            @Option(
                            names = "--overlap",
                            paramLabel = "DURATION",
                            defaultValue = "24h",
                            converter = DurationConverter.class,
                            description =
                                    "How long the old secrets stay valid, at most 90d (default: ${DEFAULT-VALUE}).")
                    Duration overlap) {
        String user = name.value();
        return admin.run(
                server -> server.users()
                        .rotateSecret(RotateSecretRequest.newBuilder()
                                .setTenant(tenant.name(server))
                                .setName(user)
                                .setOverlapSeconds((int) overlap.toSeconds())
                                .build()),
                secret -> text(secret)
                        + " Older secrets expire automatically; `anvil user reset-secret` invalidates them immediately.");
    }

    @Command(name = "delete", description = "Delete a user. Its credentials stop working.")
    int delete(@Mixin AdminCommandMixin admin, @Mixin NameOption name, @Mixin TenantOption tenant) {
        String user = name.value();
        return admin.delete(
                user,
                server -> server.users()
                        .deleteUser(DeleteUserRequest.newBuilder()
                                .setTenant(tenant.name(server))
                                .setName(user)
                                .build()),
                "user " + user + " deleted");
    }

    private static String expiry(User user) {
        return user.getExpiresMillis() == 0
                ? "never"
                : HumanReadableText.localTime(Instant.ofEpochMilli(user.getExpiresMillis()));
    }

    private static String describe(User user) {
        return "user           " + user.getTenantName() + "/" + user.getName()
                + "\naccess key     " + user.getClientId()
                + "\nrole           " + EnumWords.of(user.getAdminRole())
                + "\nenabled        " + user.getEnabled()
                + "\nexpires        " + expiry(user)
                + "\nolder secrets  " + user.getRetiringSecrets()
                + "\ncreated        " + HumanReadableText.localTime(Instant.ofEpochMilli(user.getCreatedMillis()));
    }
}
