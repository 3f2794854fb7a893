package dev.anvil.gateway.protocol.sts;

import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.gateway.security.auth.StsSession;
import dev.anvil.s3.xml.XmlWriter;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.random.RandomGenerator;
import org.springframework.stereotype.Component;

/** Creates temporary credentials. */
@Component
final class CredentialIssuer {
    private static final String BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int ID_CHARACTERS = 16;
    private static final int SECRET_BYTES = 30;

    private final SessionTokenCodec tokens;
    private final RandomGenerator random;
    private final InstantSource clock;

    /** Creates the session for new credentials. */
    @FunctionalInterface
    interface SessionFactory {
        StsSession create(String accessKeyId, String secret, Instant now);
    }

    record IssuedCredentials(StsSession session, String token) {
        void writeTo(XmlWriter xml) {
            xml.open("Credentials")
                    .element("AccessKeyId", session.accessKeyId())
                    .element("SecretAccessKey", session.secret())
                    .element("SessionToken", token)
                    .element("Expiration", session.expires())
                    .close();
        }

        long tokenSizePercent() {
            return 100L * token.length() / SessionTokenCodec.MAX_CHARACTERS;
        }
    }

    /** @param random must be cryptographically secure */
    CredentialIssuer(SessionTokenCodec tokens, RandomGenerator random, InstantSource clock) {
        this.tokens = tokens;
        this.random = random;
        this.clock = clock;
    }

    IssuedCredentials issue(SessionFactory factory) {
        StringBuilder id = new StringBuilder("ASIA");
        for (int i = 0; i < ID_CHARACTERS; i++) {
            id.append(BASE32.charAt(random.nextInt(BASE32.length())));
        }
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        StsSession session = factory.create(
                id.toString(),
                Base64.getEncoder().encodeToString(secret),
                clock.instant().truncatedTo(ChronoUnit.SECONDS));
        return new IssuedCredentials(
                session,
                tokens.issue(session)
                        .orElseThrow(() -> new AwsQueryException(
                                400,
                                "PackedPolicyTooLarge",
                                "The session token would have more than " + SessionTokenCodec.MAX_CHARACTERS
                                        + " characters: use shorter policies or fewer tags.")));
    }
}
