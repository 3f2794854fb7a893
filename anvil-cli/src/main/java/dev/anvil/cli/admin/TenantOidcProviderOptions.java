package dev.anvil.cli.admin;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select an OpenID Connect provider of a tenant. */
final class TenantOidcProviderOptions {
    @Mixin
    private final TenantOption tenant = new TenantOption();

    @Option(
            names = "--issuer",
            paramLabel = "URL",
            required = true,
            description = "The URL of the issuer, exactly as in the claim 'iss' of its tokens.")
    private String issuer = "";

    TenantOption tenant() {
        return tenant;
    }

    String issuer() {
        return issuer;
    }
}
