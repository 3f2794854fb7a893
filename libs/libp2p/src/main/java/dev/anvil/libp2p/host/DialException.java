package dev.anvil.libp2p.host;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown if a peer could not be reached, or if another peer responded. */
public final class DialException extends IOException {
    DialException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
