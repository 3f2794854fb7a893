package dev.anvil.gateway.security.identityprovider;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.anvil.model.AdminRole;
import java.text.ParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Chooses the roles of people by the groups in their tokens. */
public final class SignInRoleResolver {
    private final Supplier<List<SignInProviderSettings>> providers;

    SignInRoleResolver(Supplier<List<SignInProviderSettings>> providers) {
        this.providers = providers;
    }

    private Optional<SignInProviderSettings> providerOf(String issuer) {
        return providers.get().stream()
                .filter(provider -> provider.issuer().equals(issuer))
                .findFirst();
    }

    /**
     * Returns the ARN of the role for people who sign in without naming one. The claims of the token are not verified
     * here: {@link WebIdentityVerifier} and the trust policy of the role decide afterwards.
     */
    public Optional<String> roleFor(String token) {
        if (providers.get().isEmpty() || token.length() > WebIdentityVerifier.MAX_CHARACTERS) {
            return Optional.empty();
        }
        try {
            JWTClaimsSet claims = JoseParser.claims(JoseParser.token(token));
            return providerOf(String.valueOf(claims.getIssuer()))
                    .flatMap(provider -> provider.rolesByGroup()
                            .roleFor(TokenClaimsConverter.texts(claims.getClaims())
                                    .getOrDefault(provider.claim(), List.of())));
        } catch (ParseException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /**
     * Returns what a person may administer in the installation. Only tokens for the client of the sign-in count,
     * because other clients of the issuer may choose the claims of theirs.
     */
    public AdminRole adminRoleOf(WebIdentity identity) {
        return providerOf(identity.issuer())
                .filter(provider -> identity.audience().equals(provider.client()))
                .flatMap(provider -> provider.adminRolesByGroup()
                        .roleFor(identity.claims().getOrDefault(provider.claim(), List.of())))
                .orElse(AdminRole.NONE);
    }
}
