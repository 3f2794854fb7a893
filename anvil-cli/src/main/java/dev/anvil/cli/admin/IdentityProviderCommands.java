package dev.anvil.cli.admin;

import dev.anvil.admin.v1.CreateIdentityProviderRequest;
import dev.anvil.admin.v1.DeleteIdentityProviderRequest;
import dev.anvil.admin.v1.IdentityProvider;
import dev.anvil.admin.v1.ListIdentityProvidersRequest;
import dev.anvil.cli.output.Table;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for single sign-on. */
@Command(
        name = "identity-providers",
        description = "Manage and check the providers with which people and programs sign in.")
final class IdentityProviderCommands {
    /** The options that select an OpenID Connect provider of a tenant. */
    static final class TenantOidcProviderOptions {
        @Mixin
        private final TenantOption tenant = new TenantOption();

        @Option(
                names = "--issuer",
                paramLabel = "URL",
                required = true,
                description = "The URL of the issuer, exactly as in the claim 'iss' of its tokens.")
        private String issuer = "";
    }

    @Command(
            name = "create",
            description = "Accept the tokens of an OpenID Connect provider in the account of a tenant.",
            footer = {
                "",
                "Example:",
                "  anvil admin identity-providers create --tenant acme \\",
                "    --issuer https://login.example.com --client-id anvil",
                "",
                "The trust policies of roles decide who may assume them: `aws iam create-role`."
            })
    int create(
            @Mixin AdminCommandMixin admin,
            @Mixin TenantOidcProviderOptions provider,
            @Option(
                            names = "--client-id",
                            paramLabel = "ID",
                            required = true,
                            description = "A client whose tokens are accepted. Can be repeated.")
                    List<String> clientIds) {
        return admin.run(
                server -> Map.of(
                        "arn",
                        server.iam()
                                .createIdentityProvider(CreateIdentityProviderRequest.newBuilder()
                                        .setTenant(provider.tenant.name(server))
                                        .setIssuer(provider.issuer)
                                        .addAllClientIds(clientIds)
                                        .build())
                                .getArn()),
                created -> "created " + created.get("arn"));
    }

    @Command(
            name = "list",
            description = "List and check the providers with which people sign in, or those of a tenant.")
    int list(
            @Mixin AdminCommandMixin admin,
            @Option(
                            names = "--tenant",
                            paramLabel = "TENANT",
                            defaultValue = "",
                            description = "List the OpenID Connect providers of this tenant.")
                    String tenant) {
        return admin.run(
                server -> server.iam()
                        .listIdentityProviders(ListIdentityProvidersRequest.newBuilder()
                                .setTenant(tenant)
                                .build())
                        .getProvidersList(),
                IdentityProviderCommands::text);
    }

    private static String text(List<IdentityProvider> providers) {
        if (providers.isEmpty()) {
            return "none";
        }
        Table table = new Table("NAME", "URL", "CLIENT IDS", "ROLES", "STATE");
        providers.forEach(provider -> table.row(
                provider.getName(),
                provider.getUrl(),
                String.join(" ", provider.getClientIdsList()),
                String.join(" ", provider.getRolesList()),
                provider.getProblemsList().isEmpty() ? "works" : String.join("; ", provider.getProblemsList())));
        return table.render();
    }

    @Command(
            name = "delete",
            description = "Delete an OpenID Connect provider of a tenant. Sessions that have begun continue.")
    int delete(@Mixin AdminCommandMixin admin, @Mixin TenantOidcProviderOptions provider) {
        return admin.delete(
                provider.issuer,
                server -> server.iam()
                        .deleteIdentityProvider(DeleteIdentityProviderRequest.newBuilder()
                                .setTenant(provider.tenant.name(server))
                                .setIssuer(provider.issuer)
                                .build()),
                "deleted the provider " + provider.issuer);
    }
}
