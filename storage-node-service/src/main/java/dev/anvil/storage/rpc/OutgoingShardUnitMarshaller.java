package dev.anvil.storage.rpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.runtime.message.PreverifiedInProcessStream;
import dev.anvil.storage.engine.UnitData;
import dev.anvil.storage.v1.ShardUnit;
import io.grpc.Detachable;
import io.grpc.Drainable;
import io.grpc.HasByteBuffer;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes the protobuf encoding of a {@code ShardUnit} in front of the unit's bytes, instead of copying the bytes into a
 * message.
 */
final class OutgoingShardUnitMarshaller implements MethodDescriptor.Marshaller<OutgoingShardUnit> {
    /** An upper bound for the size of the fields before the bytes. */
    private static final int MAX_HEAD = 32;

    @Override
    public InputStream stream(OutgoingShardUnit outgoing) {
        return new UnitStream(head(outgoing.unit()), outgoing.unit().buffer(), outgoing.pooledBuffer());
    }

    private static byte[] head(UnitData unit) {
        byte[] head = new byte[MAX_HEAD];
        CodedOutputStream out = CodedOutputStream.newInstance(head);
        try {
            out.writeUInt32(ShardUnit.STRIPE_FIELD_NUMBER, unit.stripe());
            out.writeFixed32(ShardUnit.CRC32C_FIELD_NUMBER, unit.crc());
            out.writeTag(ShardUnit.DATA_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(unit.buffer().remaining());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Arrays.copyOf(head, out.getTotalBytesWritten());
    }

    /** Only clients receive units. */
    @Override
    public OutgoingShardUnit parse(InputStream stream) {
        throw new UnsupportedOperationException("a server does not receive units");
    }

    /**
     * A message that consists of a few bytes and a unit. gRPC closes it after it was sent or discarded. A reader in the
     * same process may detach it, and then owns the memory until it closes the detached stream.
     */
    static final class UnitStream extends InputStream
            implements Drainable, KnownLength, Detachable, HasByteBuffer, PreverifiedInProcessStream {
        private static final int STEP_BYTES = 32 * 1024;

        private final ByteBuffer head;
        private final ByteBuffer data;
        private final DirectBufferPool.PooledBuffer pooledBuffer;
        private boolean closed;

        UnitStream(byte[] head, ByteBuffer data, DirectBufferPool.PooledBuffer pooledBuffer) {
            this(ByteBuffer.wrap(head), data.duplicate(), pooledBuffer);
        }

        private UnitStream(ByteBuffer head, ByteBuffer data, DirectBufferPool.PooledBuffer pooledBuffer) {
            this.head = head;
            this.data = data;
            this.pooledBuffer = pooledBuffer;
        }

        /** The drive verifies each record that it reads. */
        @Override
        public boolean isVerified() {
            return true;
        }

        @Override
        public int available() {
            return closed ? 0 : head.remaining() + data.remaining();
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            int count = available();
            if (count > 0) {
                target.write(head.array(), head.position(), head.remaining());
                head.position(head.limit());
                drainData(target);
            }
            return count;
        }

        /**
         * Output streams accept only arrays, so the data is copied through a small one that stays in the processor's
         * cache.
         */
        private void drainData(OutputStream target) throws IOException {
            if (data.hasArray()) {
                target.write(data.array(), data.arrayOffset() + data.position(), data.remaining());
                data.position(data.limit());
                return;
            }
            byte[] step = new byte[Math.min(STEP_BYTES, data.remaining())];
            while (data.hasRemaining()) {
                int count = Math.min(step.length, data.remaining());
                data.get(step, 0, count);
                target.write(step, 0, count);
            }
        }

        @Override
        public int read() {
            if (available() == 0) {
                return -1;
            }
            return (head.hasRemaining() ? head.get() : data.get()) & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            if (available() == 0) {
                return -1;
            }
            ByteBuffer from = head.hasRemaining() ? head : data;
            int count = Math.min(length, from.remaining());
            from.get(target, offset, count);
            return count;
        }

        @Override
        public long skip(long count) {
            ByteBuffer from = head.hasRemaining() ? head : data;
            int skipped = (int) Math.clamp(count, 0, closed ? 0 : from.remaining());
            from.position(from.position() + skipped);
            return skipped;
        }

        @Override
        public boolean byteBufferSupported() {
            return true;
        }

        @Override
        public @Nullable ByteBuffer getByteBuffer() {
            if (available() == 0) {
                return null;
            }
            return (head.hasRemaining() ? head : data).asReadOnlyBuffer();
        }

        @Override
        public InputStream detach() {
            if (closed) {
                throw new IllegalStateException("the buffer was already released");
            }
            closed = true;
            return new UnitStream(head, data, pooledBuffer);
        }

        /** The memory may be reused after this call. */
        @Override
        public void close() {
            if (!closed) {
                closed = true;
                pooledBuffer.close();
            }
        }
    }
}
