package dev.anvil.client.signin;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The tokens of a person.
 *
 * @param refreshToken empty if the provider issues none
 */
public record SignInTokens(String idToken, String refreshToken) {
    private static final int MAX_NAME_CHARACTERS = 64;
    private static final String DEFAULT_NAME = "anvil-login";

    /**
     * Returns the person's name in the form that STS accepts for sessions. The token is not verified, because the
     * gateway does that.
     */
    public String personName() {
        try {
            JWTClaimsSet claims = SignedJWT.parse(idToken).getJWTClaimsSet();
            return Stream.of("preferred_username", "email", "sub")
                    .map(claim -> Objects.toString(claims.getClaim(claim), "").replaceAll("[^A-Za-z0-9_+=,.@-]", "-"))
                    .filter(name -> name.length() > 1)
                    .map(name -> name.substring(0, Math.min(name.length(), MAX_NAME_CHARACTERS)))
                    .findFirst()
                    .orElse(DEFAULT_NAME);
        } catch (ParseException _) {
            return DEFAULT_NAME;
        }
    }

    @Override
    public String toString() {
        return "tokens of " + personName();
    }
}
