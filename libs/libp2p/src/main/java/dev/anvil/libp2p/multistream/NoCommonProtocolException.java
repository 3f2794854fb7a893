package dev.anvil.libp2p.multistream;

import java.io.IOException;

/** Thrown if the peer supports none of the proposed protocols. */
public final class NoCommonProtocolException extends IOException {
    NoCommonProtocolException(String message) {
        super(message);
    }
}
