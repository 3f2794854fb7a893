package dev.anvil.gateway.operation.content;

import java.io.IOException;
import java.nio.ByteBuffer;

/** An output for content that lets the reader release its buffers while the client is behind. */
public interface PacedOutput {
    /** Throws {@code SlowDown} if there is no spare capacity for another slow download. */
    void requireSpareCapacity();

    /** Returns whether so many clients are slow that reading ahead for a new one would probably be in vain. */
    boolean isUnderMemoryPressure();

    /** Takes all bytes or a part. After false, the caller must release its buffers and call {@link #awaitClient}. */
    boolean offer(ByteBuffer[] units) throws IOException;

    /** @param heldBytes the memory that the caller keeps meanwhile */
    void awaitClient(long heldBytes) throws IOException;
}
