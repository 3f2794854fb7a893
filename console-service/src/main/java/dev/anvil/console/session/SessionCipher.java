package dev.anvil.console.session;

import dev.anvil.model.crypto.AesGcm;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Converts sessions to text that only the console can read or create, and back. AES-256-GCM with a random nonce, which
 * is safe for 2<sup>32</sup> sessions with one key.
 */
final class SessionCipher {
    /** Browsers refuse cookies of more than 4096 bytes, with the name and the attributes. */
    static final int MAX_CHARACTERS = 3_900;

    private static final byte[] PURPOSE = "anvil-console-session-v2".getBytes(StandardCharsets.US_ASCII);

    private final byte[] key;
    private final RandomGenerator random;
    private final InstantSource clock;

    /** @param random must be cryptographically secure */
    SessionCipher(byte[] key, RandomGenerator random, InstantSource clock) {
        this.key = key.clone();
        this.random = random;
        this.clock = clock;
    }

    String seal(ConsoleSession session) {
        byte[] sealed = AesGcm.encrypt(key, PURPOSE, write(session), random);
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(sealed);
        if (text.length() > MAX_CHARACTERS) {
            throw new IllegalArgumentException("the credentials are too long for a cookie");
        }
        return text;
    }

    /** Returns the session, or nothing if the text was changed, was created with another key, or has expired. */
    Optional<ConsoleSession> open(String text) {
        if (text.length() > MAX_CHARACTERS) {
            return Optional.empty();
        }
        byte[] sealed;
        try {
            sealed = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }

        return AesGcm.decrypt(key, PURPOSE, sealed)
                .map(SessionCipher::read)
                .filter(session -> clock.instant().isBefore(session.expires()));
    }

    private static byte[] write(ConsoleSession session) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeLong(session.expires().toEpochMilli());
            out.writeUTF(session.credentials().accessKeyId());
            out.writeUTF(session.credentials().secretAccessKey());
            out.writeUTF(session.credentials().sessionToken().orElse(""));
            out.writeUTF(session.browser());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static ConsoleSession read(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            Instant expires = Instant.ofEpochMilli(in.readLong());
            Credentials credentials = new Credentials(
                    in.readUTF(), in.readUTF(), Optional.of(in.readUTF()).filter(token -> !token.isEmpty()));
            return new ConsoleSession(credentials, expires, in.readUTF());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
