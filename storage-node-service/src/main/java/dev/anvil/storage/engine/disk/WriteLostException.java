package dev.anvil.storage.engine.disk;

import java.io.IOException;

/**
 * Thrown if a file accepted bytes and could not write them. A reader may be the first to notice, although the data that
 * it reads is intact.
 */
public final class WriteLostException extends IOException {
    WriteLostException(IOException cause) {
        super("earlier writes were lost: " + cause.getMessage(), cause);
    }
}
