package dev.anvil.storage.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.PreverifiedInProcessStream;
import dev.anvil.storage.engine.UnitData;
import dev.anvil.storage.rpc.IncomingFrame.End;
import dev.anvil.storage.v1.Seal;
import dev.anvil.storage.v1.WriteFrame;
import io.grpc.Detachable;
import io.grpc.HasByteBuffer;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses frames without copying their units, which the engine writes to the file directly from the network buffers.
 * This saves two copies of every byte, about a quarter of the CPU time of a write.
 */
final class IncomingFrameMarshaller implements MethodDescriptor.Marshaller<IncomingFrame> {
    /** Far more than the other fields of a frame need. */
    private static final int MAX_SMALL_FIELD = 1024;

    @Override
    public IncomingFrame parse(InputStream received) {
        InputStream in = takeOwnership(received);
        try {
            return new Parser(in, PreverifiedInProcessStream.isVerified(received)).frame();
        } catch (IOException | IllegalArgumentException | ServiceFailure e) {
            close(in);
            throw Status.INVALID_ARGUMENT
                    .withDescription("invalid frame: " + e.getMessage())
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    /** Takes ownership of the network buffers, which must then be closed here. */
    private static InputStream takeOwnership(InputStream received) {
        boolean hasBuffers = received instanceof HasByteBuffer buffers && buffers.byteBufferSupported();
        if (!hasBuffers || !(received instanceof Detachable detachable)) {
            return received;
        }
        InputStream in = detachable.detach();
        // Without a mark, the stream releases each buffer once it has been read.
        in.mark(Integer.MAX_VALUE);
        return in;
    }

    private static void close(InputStream in) {
        try {
            in.close();
        } catch (IOException _) {
            // Closing buffers in memory cannot fail.
        }
    }

    /** Servers only receive frames. */
    @Override
    public InputStream stream(IncomingFrame frame) {
        throw new UnsupportedOperationException("a server does not send frames");
    }

    private static final class Parser {
        private final InputStream in;
        private final boolean verified;
        private String driveId = "";
        private Optional<dev.anvil.model.CatalogueStamp> catalogue = Optional.empty();
        private ByteString shard = ByteString.EMPTY;
        private boolean hasUnit;
        private int stripe;
        private int crc;
        private List<ByteBuffer> data = List.of();
        private End end = new End.None();

        Parser(InputStream in, boolean verified) {
            this.in = in;
            this.verified = verified;
        }

        IncomingFrame frame() throws IOException {
            for (int tag = tag(); tag != 0; tag = tag()) {
                switch (WireFormat.getTagFieldNumber(tag)) {
                    case WriteFrame.DRIVE_ID_FIELD_NUMBER ->
                        driveId = smallField().toStringUtf8();
                    case WriteFrame.CATALOGUE_FIELD_NUMBER ->
                        catalogue = IdProtoConverter.stamp(dev.anvil.storage.v1.CatalogueStamp.parseFrom(smallField()));
                    case WriteFrame.SHARD_ID_FIELD_NUMBER -> shard = smallField();
                    case WriteFrame.UNIT_FIELD_NUMBER -> unit(varint(next()));
                    case WriteFrame.SEAL_FIELD_NUMBER -> {
                        Seal seal = Seal.parseFrom(smallField());
                        end = new End.Seal(seal.getUnits(), seal.getLength());
                    }
                    case WriteFrame.ABORT_FIELD_NUMBER -> {
                        var _ = smallField();
                        end = new End.Abort();
                    }
                    default -> skip(tag);
                }
            }
            Optional<UnitData> unit = hasUnit
                    ? Optional.of(new UnitData(stripe, crc, verified, data.toArray(ByteBuffer[]::new)))
                    : Optional.empty();
            return new IncomingFrame(driveId, catalogue, IdProtoConverter.shard(shard), unit, end, in);
        }

        private void unit(int length) throws IOException {
            hasUnit = true;
            int stop = in.available() - length;
            if (length < 0 || stop < 0) {
                throw new IOException("incomplete unit");
            }
            while (in.available() > stop) {
                int tag = tag();
                switch (WireFormat.getTagFieldNumber(tag)) {
                    case dev.anvil.storage.v1.Unit.STRIPE_FIELD_NUMBER -> stripe = varint(next());
                    case dev.anvil.storage.v1.Unit.CRC32C_FIELD_NUMBER ->
                        crc = next() | next() << 8 | next() << 16 | next() << 24;
                    case dev.anvil.storage.v1.Unit.DATA_FIELD_NUMBER -> data = bytes(varint(next()));
                    default -> skip(tag);
                }
            }
        }

        private List<ByteBuffer> bytes(int length) throws IOException {
            if (length < 0 || length > in.available()) {
                throw new IOException("incomplete unit");
            }
            if (length > UnitData.MAX_BYTES) {
                throw new IOException("a unit of " + length + " bytes; the maximum is " + UnitData.MAX_BYTES);
            }
            if (!(in instanceof HasByteBuffer source) || !source.byteBufferSupported()) {
                return List.of(ByteBuffer.wrap(in.readNBytes(length)));
            }
            List<ByteBuffer> buffers = new ArrayList<>();
            int left = length;
            while (left > 0) {
                ByteBuffer buffer = nextBuffer(source);
                int count = Math.min(left, buffer.remaining());
                buffers.add(buffer.slice(buffer.position(), count));
                in.skipNBytes(count);
                left -= count;
            }
            return buffers;
        }

        private static ByteBuffer nextBuffer(HasByteBuffer source) throws IOException {
            @Nullable ByteBuffer buffer = source.getByteBuffer();
            if (buffer == null || !buffer.hasRemaining()) {
                throw new IOException("incomplete unit");
            }
            return buffer;
        }

        private ByteString smallField() throws IOException {
            int length = varint(next());
            if (length < 0 || length > MAX_SMALL_FIELD || length > in.available()) {
                throw new IOException("a field of " + length + " bytes");
            }
            return ByteString.copyFrom(in.readNBytes(length));
        }

        /** Skips unknown fields of later releases. */
        private void skip(int tag) throws IOException {
            switch (WireFormat.getTagWireType(tag)) {
                case WireFormat.WIRETYPE_VARINT -> varint(next());
                case WireFormat.WIRETYPE_FIXED64 -> in.skipNBytes(Long.BYTES);
                case WireFormat.WIRETYPE_FIXED32 -> in.skipNBytes(Integer.BYTES);
                case WireFormat.WIRETYPE_LENGTH_DELIMITED -> in.skipNBytes(varint(next()));
                default -> throw new IOException("unknown wire type of a field: " + tag);
            }
        }

        /** Returns 0 at the end of the message. */
        private int tag() throws IOException {
            int first = in.read();
            return first < 0 ? 0 : varint(first);
        }

        private int varint(int first) throws IOException {
            return CodedInputStream.readRawVarint32(first, in);
        }

        private int next() throws IOException {
            int value = in.read();
            if (value < 0) {
                throw new IOException("incomplete message");
            }
            return value;
        }
    }
}
