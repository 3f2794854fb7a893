package dev.anvil.gateway.operation.encryption;

/** Thrown if encrypted data has been modified. */
public final class DamagedContentException extends RuntimeException {
    DamagedContentException(String message, Throwable cause) {
        super(message, cause);
    }
}
