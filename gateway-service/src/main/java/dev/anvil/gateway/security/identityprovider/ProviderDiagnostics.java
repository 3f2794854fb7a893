package dev.anvil.gateway.security.identityprovider;

import java.util.Collection;
import java.util.List;

/** Explains to administrators why sign-ins fail. */
public interface ProviderDiagnostics {
    /** Returns the providers with which people sign in. The settings of the gateway define them. */
    List<IdentityProviderStatus> checkSignInProviders();

    /** @param arns the OpenID Connect providers of an account */
    List<IdentityProviderStatus> checkAccountProviders(Collection<String> arns);
}
