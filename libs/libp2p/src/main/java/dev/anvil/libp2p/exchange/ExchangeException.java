package dev.anvil.libp2p.exchange;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown if a request got no reply. */
public final class ExchangeException extends IOException {
    ExchangeException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
