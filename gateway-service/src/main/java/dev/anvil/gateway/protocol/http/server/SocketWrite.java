package dev.anvil.gateway.protocol.http.server;

import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.WritableByteChannel;
import org.jspecify.annotations.Nullable;

/**
 * Writes the buffers of a {@link Loan} to a socket without copying them. A file region is Netty's kind of message for
 * content that writes itself. This one ends early if the buffers are taken back.
 */
final class SocketWrite extends AbstractReferenceCounted implements FileRegion {
    private final @Nullable Loan loan;
    private final ByteBuffer head;
    private boolean waits;
    private long transferred;

    SocketWrite(@Nullable Loan loan) {
        this(ByteBuffer.allocate(0), loan);
    }

    /** @param head leaves first, in the same system call, and also if the buffers are taken back */
    SocketWrite(ByteBuffer head, @Nullable Loan loan) {
        this.head = head;
        this.loan = loan;
    }

    /** Returns a write of no bytes that completes when the socket is writable. */
    static SocketWrite whenWritable() {
        SocketWrite write = new SocketWrite(null);
        write.waits = true;
        return write;
    }

    @Override
    public long count() {
        return transferred + (waits ? 1 : 0) + head.remaining() + (loan == null ? 0 : loan.remaining());
    }

    /** After a result of 0, Netty waits until the socket is writable. */
    @Override
    public long transferTo(WritableByteChannel socket, long position) throws IOException {
        waits = false;
        long count = loan == null ? 0 : loan.writeTo((GatheringByteChannel) socket, head);
        transferred += count;
        return count;
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    public long transferred() {
        return transferred;
    }

    @Override
    @SuppressWarnings("deprecation")
    public long transfered() {
        return transferred;
    }

    @Override
    public FileRegion retain() {
        super.retain();
        return this;
    }

    @Override
    public FileRegion retain(int increment) {
        super.retain(increment);
        return this;
    }

    @Override
    public FileRegion touch() {
        return this;
    }

    @Override
    public FileRegion touch(Object hint) {
        return this;
    }

    @Override
    protected void deallocate() {
        // The buffers belong to the request.
    }
}
