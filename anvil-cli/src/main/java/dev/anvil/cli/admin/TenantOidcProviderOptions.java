package dev.anvil.cli.admin;

import picocli.CommandLine.Option;

/** The options that select an OpenID Connect provider of a tenant. */
final class TenantOidcProviderOptions {
    @Option(names = "--tenant", paramLabel = "TENANT", required = true, description = "The provider's tenant.")
    private String tenant = "";

    @Option(
            names = "--issuer",
            paramLabel = "URL",
            required = true,
            description = "The URL of the issuer, exactly as in the claim 'iss' of its tokens.")
    private String issuer = "";

    String tenant() {
        return tenant;
    }

    String issuer() {
        return issuer;
    }
}
