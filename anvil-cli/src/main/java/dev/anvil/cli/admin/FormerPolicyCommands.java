package dev.anvil.cli.admin;

import dev.anvil.admin.v1.GetUserRequest;
import dev.anvil.admin.v1.User;
import dev.anvil.cli.output.Table;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.ShortPolicies;
import dev.anvil.model.ShortPolicy;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The former commands for permissions, which know only the short form. They are kept for scripts. */
@Command(
        name = "policies",
        aliases = "policy",
        hidden = true,
        description = "Manage the permissions of apps. An app without a policy has none.",
        mixinStandardHelpOptions = true)
final class FormerPolicyCommands {
    @Command(name = "grant", description = "Add a policy to an app.", mixinStandardHelpOptions = true)
    int grant(@Mixin AdminCommandMixin admin, @Mixin FormerPolicyOptions options) {
        return admin.run(
                server -> server.grantPolicy(options.request(server)),
                user -> "policies of " + user.getName() + ": " + policies(user));
    }

    @Command(name = "revoke", description = "Remove a policy from an app.", mixinStandardHelpOptions = true)
    int revoke(@Mixin AdminCommandMixin admin, @Mixin FormerPolicyOptions options) {
        return admin.run(
                server -> {
                    User user = server.getUser(GetUserRequest.newBuilder()
                            .setTenant(options.tenant().name(server))
                            .setName(options.user())
                            .build());
                    if (!ShortPolicies.of(user).contains(options.policy())) {
                        throw new ClientFailure("app '" + user.getName() + "' has no policy " + options.policy()
                                + "; its policies: " + policies(user));
                    }
                    return server.revokePolicy(options.request(server));
                },
                user -> "policies of " + user.getName() + ": " + policies(user));
    }

    private static String policies(User user) {
        return ShortPolicies.of(user).isEmpty()
                ? "none"
                : ShortPolicies.of(user).stream().map(ShortPolicy::toString).collect(Collectors.joining(" "));
    }

    @Command(name = "list", description = "List the policies of an app.", mixinStandardHelpOptions = true)
    int list(
            @Mixin AdminCommandMixin admin,
            @Mixin TenantOption tenant,
            @Option(names = "--app", paramLabel = "APP", required = true, description = "The name of the app.")
                    String user) {
        return admin.run(
                server -> ShortPolicies.of(server.getUser(GetUserRequest.newBuilder()
                        .setTenant(tenant.name(server))
                        .setName(user)
                        .build())),
                policies -> {
                    Table table = new Table("ACTION", "RESOURCE");
                    policies.forEach(policy -> table.row(policy.action(), policy.resource()));
                    return policies.isEmpty() ? "none here (policies of IAM are listed by `aws iam`)" : table.render();
                });
    }

    @Command(
            name = "test",
            description = {
                "Evaluate whether an app is allowed to do something, and why. Exit code 0: allowed; 1: denied.",
                "All policies count: those of the app, its groups and the bucket, and the permissions boundary. The"
                        + " action and the resource can also have the form of IAM."
            },
            mixinStandardHelpOptions = true,
            footer = {
                "",
                "Examples:",
                "  anvil admin policies test --tenant acme --app web \\",
                "    --action object:read --resource photos/cat.jpg",
                "  anvil admin policies test --tenant acme --app web \\",
                "    --action s3:PutBucketPolicy --resource photos"
            })
    int test(@Mixin AdminCommandMixin admin, @Mixin FormerPolicyOptions options) {
        return new UserCommands()
                .test(
                        admin,
                        options.user(),
                        options.policy().action(),
                        options.policy().resource(),
                        options.tenant());
    }
}
