package dev.anvil.cli.admin;

import dev.anvil.cli.output.Table;
import dev.anvil.client.AppInfo;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.PolicyTestResult;
import dev.anvil.model.AppPolicy;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for policies. */
@Command(
        name = "policies",
        aliases = "policy",
        description = "Manage the permissions of apps. An app without a policy has none.",
        mixinStandardHelpOptions = true)
final class AppPolicyCommands {
    @Command(name = "grant", description = "Add a policy to an app.", mixinStandardHelpOptions = true)
    int grant(@Mixin AdminCommandMixin admin, @Mixin AppPolicyOptions options) {
        return admin.run(
                server -> server.grant(options.tenant(), options.app(), options.policy()),
                app -> "policies of " + app.name() + ": " + policies(app));
    }

    @Command(name = "revoke", description = "Remove a policy from an app.", mixinStandardHelpOptions = true)
    int revoke(@Mixin AdminCommandMixin admin, @Mixin AppPolicyOptions options) {
        return admin.run(
                server -> {
                    AppInfo app = server.app(options.tenant(), options.app());
                    if (!app.policies().contains(options.policy())) {
                        throw new ClientFailure("app '" + app.name() + "' has no policy " + options.policy()
                                + "; its policies: " + policies(app));
                    }
                    return server.revoke(options.tenant(), options.app(), options.policy());
                },
                app -> "policies of " + app.name() + ": " + policies(app));
    }

    private static String policies(AppInfo app) {
        return app.policies().isEmpty()
                ? "none"
                : app.policies().stream().map(AppPolicy::toString).collect(Collectors.joining(" "));
    }

    @Command(name = "list", description = "List the policies of an app.", mixinStandardHelpOptions = true)
    int list(
            @Mixin AdminCommandMixin admin,
            @Option(
                            names = "--tenant",
                            paramLabel = "TENANT",
                            required = true,
                            description = "The tenant that owns the app.")
                    String tenant,
            @Option(names = "--app", paramLabel = "APP", required = true, description = "The name of the app.")
                    String app) {
        return admin.run(server -> server.app(tenant, app).policies(), policies -> {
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
                "  anvil admin policies test --tenant acme --app web --action object:read --resource photos/cat.jpg",
                "  anvil admin policies test --tenant acme --app web --action s3:PutBucketPolicy --resource photos"
            })
    int test(@Mixin AdminCommandMixin admin, @Mixin AppPolicyOptions options) {
        PolicyTestResult answer =
                admin.send(server -> server.testPolicy(options.tenant(), options.app(), options.policy()));
        admin.show(answer, result -> (result.allowed() ? "allowed: " : "denied: ") + result.reason());
        return answer.allowed() ? 0 : 1;
    }
}
