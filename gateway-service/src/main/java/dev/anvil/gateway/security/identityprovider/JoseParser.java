package dev.anvil.gateway.security.identityprovider;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;

/** Parses untrusted tokens and keys. Nimbus throws unchecked exceptions for some, such as a header that is null. */
public final class JoseParser {
    private JoseParser() {}

    private interface Parser<T> {
        T parse() throws ParseException;
    }

    public static SignedJWT token(String text) throws ParseException {
        return checked(() -> SignedJWT.parse(text));
    }

    public static JWTClaimsSet claims(SignedJWT token) throws ParseException {
        return checked(token::getJWTClaimsSet);
    }

    static JWKSet keys(String text) throws ParseException {
        return checked(() -> JWKSet.parse(text));
    }

    private static <T> T checked(Parser<T> parser) throws ParseException {
        try {
            return parser.parse();
        } catch (RuntimeException e) {
            ParseException failure = new ParseException("The document has an invalid structure", 0);
            failure.initCause(e);
            throw failure;
        }
    }
}
