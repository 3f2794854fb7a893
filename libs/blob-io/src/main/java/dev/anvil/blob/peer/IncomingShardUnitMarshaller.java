package dev.anvil.blob.peer;

import com.google.protobuf.WireFormat;
import dev.anvil.blob.BufferPool;
import dev.anvil.blob.PooledBytes;
import dev.anvil.model.BlobLayout;
import dev.anvil.runtime.message.PreverifiedInProcessStream;
import dev.anvil.storage.v1.ShardUnit;
import io.grpc.Detachable;
import io.grpc.HasByteBuffer;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Reads the bytes of a unit from the socket's buffers directly into a pooled array. For a drive in the same process it
 * takes over the memory into which the drive has read the unit.
 */
final class IncomingShardUnitMarshaller implements MethodDescriptor.Marshaller<IncomingShardUnit> {
    private static final PooledBytes NO_BYTES = PooledBytes.unpooled(new byte[0]);

    private final BufferPool buffers;
    private final boolean local;

    IncomingShardUnitMarshaller(BufferPool buffers, boolean local) {
        this.buffers = buffers;
        this.local = local;
    }

    @Override
    public IncomingShardUnit parse(InputStream message) {
        InputStream in = message;
        try {
            int stripe = 0;
            int crc32c = 0;
            boolean verified = false;
            PooledBytes bytes = NO_BYTES;
            for (int first = in.read(); first >= 0; first = in.read()) {
                int tag = readVarint(first, in);
                switch (WireFormat.getTagFieldNumber(tag)) {
                    case ShardUnit.STRIPE_FIELD_NUMBER -> stripe = readVarint(readByte(in), in);
                    case ShardUnit.CRC32C_FIELD_NUMBER -> crc32c = readFixed32(in);
                    case ShardUnit.DATA_FIELD_NUMBER -> {
                        int length = readVarint(readByte(in), in);
                        if (length < 0 || length > BlobLayout.MAX_UNIT_BYTES) {
                            throw new IOException("a unit of " + length + " bytes");
                        }
                        if (local && in instanceof Detachable detachable) {
                            in = detachable.detach();
                            bytes = takeOver(in, length);
                            verified = PreverifiedInProcessStream.isVerified(message);
                        } else {
                            bytes = copy(in, length);
                        }
                    }
                    default -> skip(tag, in);
                }
            }
            return new IncomingShardUnit(stripe, crc32c, verified, bytes);
        } catch (IOException e) {
            throw Status.INTERNAL
                    .withDescription("invalid unit: " + e.getMessage())
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    private PooledBytes copy(InputStream in, int length) throws IOException {
        byte[] array = buffers.acquire(length);
        if (in.readNBytes(array, 0, length) < length) {
            throw new EOFException("incomplete unit");
        }
        return PooledBytes.of(array, length, buffers);
    }

    private static PooledBytes takeOver(InputStream detached, int length) throws IOException {
        ByteBuffer data = detached instanceof HasByteBuffer source ? source.getByteBuffer() : null;
        if (data == null || data.remaining() < length) {
            throw new EOFException("incomplete unit");
        }
        PooledBytes bytes = PooledBytes.of(data.limit(data.position() + length), () -> close(detached));
        detached.skipNBytes(length);
        return bytes;
    }

    private static void close(InputStream detached) {
        try {
            detached.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Skips fields of newer versions of the contract. */
    private static void skip(int tag, InputStream in) throws IOException {
        switch (WireFormat.getTagWireType(tag)) {
            case WireFormat.WIRETYPE_VARINT -> readVarint(readByte(in), in);
            case WireFormat.WIRETYPE_FIXED32 -> in.skipNBytes(4);
            case WireFormat.WIRETYPE_FIXED64 -> in.skipNBytes(8);
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> in.skipNBytes(readVarint(readByte(in), in));
            default -> throw new IOException("unknown wire type of a field: " + tag);
        }
    }

    private static int readByte(InputStream in) throws IOException {
        int value = in.read();
        if (value < 0) {
            throw new EOFException("incomplete message");
        }
        return value;
    }

    private static int readVarint(int first, InputStream in) throws IOException {
        int value = first & 0x7f;
        int read = first;
        for (int shift = 7; (read & 0x80) != 0; shift += 7) {
            if (shift > 63) {
                throw new IOException("invalid varint");
            }
            read = readByte(in);
            value |= shift < 32 ? (read & 0x7f) << shift : 0;
        }
        return value;
    }

    private static int readFixed32(InputStream in) throws IOException {
        return readByte(in) | readByte(in) << 8 | readByte(in) << 16 | readByte(in) << 24;
    }

    /** Only servers send units. */
    @Override
    public InputStream stream(IncomingShardUnit value) {
        throw new UnsupportedOperationException("a client does not send units");
    }
}
