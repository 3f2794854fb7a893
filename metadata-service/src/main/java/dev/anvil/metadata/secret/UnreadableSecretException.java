package dev.anvil.metadata.secret;

/** Thrown if a secret cannot be decrypted because it is damaged or another key was used. */
public final class UnreadableSecretException extends RuntimeException {
    UnreadableSecretException(String message) {
        super(message);
    }
}
