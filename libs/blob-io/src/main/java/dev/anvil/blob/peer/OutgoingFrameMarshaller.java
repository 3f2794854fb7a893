package dev.anvil.blob.peer;

import com.google.protobuf.CodedOutputStream;
import dev.anvil.blob.peer.OutgoingFrame.OutgoingUnit;
import dev.anvil.model.io.BulkInputStream;
import dev.anvil.runtime.message.PreverifiedInProcessStream;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.storage.v1.Abort;
import dev.anvil.storage.v1.Seal;
import dev.anvil.storage.v1.Unit;
import dev.anvil.storage.v1.WriteFrame;
import io.grpc.Detachable;
import io.grpc.Drainable;
import io.grpc.HasByteBuffer;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes the protobuf encoding of a frame around the unit's bytes, instead of copying them into a message. */
final class OutgoingFrameMarshaller implements MethodDescriptor.Marshaller<OutgoingFrame> {
    private static final int LENGTH_DELIMITED = 2;

    private final boolean copying;

    /**
     * @param copying whether to copy the unit, for receivers that read the message after the sender has reused the
     * array
     */
    OutgoingFrameMarshaller(boolean copying) {
        this.copying = copying;
    }

    @Override
    public InputStream stream(OutgoingFrame frame) {
        try {
            OutgoingUnit unit = frame.unit();
            byte[] end = encodeEnd(frame);
            if (unit == null) {
                return new FrameStream(encodeHeader(frame), new byte[0], 0, 0, end, false);
            }
            if (copying) {
                byte[] copy = Arrays.copyOfRange(unit.array(), unit.offset(), unit.offset() + unit.length());
                return new FrameStream(encodeHeader(frame), copy, 0, copy.length, end, true);
            }
            return new FrameStream(encodeHeader(frame), unit.array(), unit.offset(), unit.length(), end, false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Encodes the fields before the bytes of the unit. */
    private static byte[] encodeHeader(OutgoingFrame frame) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(96);
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        OutgoingFrame.Opening opening = frame.opening();
        if (opening != null) {
            out.writeString(WriteFrame.DRIVE_ID_FIELD_NUMBER, opening.drive());
            if (opening.catalogue().isPresent()) {
                out.writeMessage(
                        WriteFrame.CATALOGUE_FIELD_NUMBER,
                        StampProtoConverter.message(opening.catalogue().get()));
            }
        }
        out.writeBytes(
                WriteFrame.SHARD_ID_FIELD_NUMBER, UuidBytes.of(frame.shard().value()));
        OutgoingUnit unit = frame.unit();
        if (unit != null) {
            // The size of the unit without its bytes, which follow separately.
            int head = CodedOutputStream.computeUInt32Size(Unit.STRIPE_FIELD_NUMBER, unit.stripe())
                    + CodedOutputStream.computeFixed32Size(Unit.CRC32C_FIELD_NUMBER, unit.crc32c())
                    + CodedOutputStream.computeTagSize(Unit.DATA_FIELD_NUMBER)
                    + CodedOutputStream.computeUInt32SizeNoTag(unit.length());
            out.writeTag(WriteFrame.UNIT_FIELD_NUMBER, LENGTH_DELIMITED);
            out.writeUInt32NoTag(head + unit.length());
            out.writeUInt32(Unit.STRIPE_FIELD_NUMBER, unit.stripe());
            out.writeFixed32(Unit.CRC32C_FIELD_NUMBER, unit.crc32c());
            out.writeTag(Unit.DATA_FIELD_NUMBER, LENGTH_DELIMITED);
            out.writeUInt32NoTag(unit.length());
        }
        out.flush();
        return bytes.toByteArray();
    }

    private static byte[] encodeEnd(OutgoingFrame frame) throws IOException {
        return switch (frame.end()) {
            case OutgoingFrame.End.None _ -> new byte[0];
            case OutgoingFrame.End.Seal seal ->
                WriteFrame.newBuilder()
                        .setSeal(Seal.newBuilder().setUnits(seal.units()).setLength(seal.length()))
                        .build()
                        .toByteArray();
            case OutgoingFrame.End.Abort _ ->
                WriteFrame.newBuilder()
                        .setAbort(Abort.getDefaultInstance())
                        .build()
                        .toByteArray();
        };
    }

    /** Only servers receive frames. */
    @Override
    public OutgoingFrame parse(InputStream stream) {
        throw new UnsupportedOperationException("a client does not receive frames");
    }

    /**
     * A message in three pieces. gRPC knows its length and writes it directly to the socket's buffer; within the
     * process the receiver reads the pieces in place.
     */
    private static final class FrameStream extends BulkInputStream
            implements Drainable, KnownLength, HasByteBuffer, Detachable, PreverifiedInProcessStream {
        private final byte[][] pieces;
        private final int[] offsets;
        private final int[] ends;
        private final boolean verified;
        private int piece;

        /** @param verified whether the payload belongs to this stream alone */
        FrameStream(byte[] before, byte[] payload, int offset, int length, byte[] after, boolean verified) {
            this.verified = verified;
            this.pieces = new byte[][] {before, payload, after};
            this.offsets = new int[] {0, offset, 0};
            this.ends = new int[] {before.length, offset + length, after.length};
        }

        @Override
        public boolean isVerified() {
            return verified;
        }

        @Override
        public int available() {
            int left = 0;
            for (int i = piece; i < pieces.length; i++) {
                left += ends[i] - offsets[i];
            }
            return left;
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            int drained = 0;
            for (; piece < pieces.length; piece++) {
                int count = ends[piece] - offsets[piece];
                target.write(pieces[piece], offsets[piece], count);
                offsets[piece] += count;
                drained += count;
            }
            return drained;
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            while (piece < pieces.length && offsets[piece] == ends[piece]) {
                piece++;
            }
            if (piece == pieces.length) {
                return -1;
            }
            int count = Math.min(length, ends[piece] - offsets[piece]);
            System.arraycopy(pieces[piece], offsets[piece], target, offset, count);
            offsets[piece] += count;
            return count;
        }

        @Override
        public long skip(long count) {
            long left = count;
            while (left > 0 && piece < pieces.length) {
                int here = (int) Math.min(left, ends[piece] - offsets[piece]);
                offsets[piece] += here;
                left -= here;
                piece += offsets[piece] == ends[piece] ? 1 : 0;
            }
            return count - left;
        }

        @Override
        public boolean byteBufferSupported() {
            return true;
        }

        @Override
        public @Nullable ByteBuffer getByteBuffer() {
            while (piece < pieces.length && offsets[piece] == ends[piece]) {
                piece++;
            }
            return piece == pieces.length
                    ? null
                    : ByteBuffer.wrap(pieces[piece], offsets[piece], ends[piece] - offsets[piece]);
        }

        @Override
        public InputStream detach() {
            return this;
        }
    }
}
