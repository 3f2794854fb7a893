package dev.anvil.storage.rpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.anvil.storage.engine.ShardUnitData;
import dev.anvil.storage.v1.ShardUnit;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/**
 * Writes the protobuf encoding of a {@code ShardUnit} in front of the unit's bytes, instead of copying the bytes into a
 * message.
 */
final class OutgoingShardUnitMarshaller implements MethodDescriptor.Marshaller<OutgoingShardUnit> {
    /** An upper bound for the size of the fields before the bytes. */
    private static final int MAX_HEAD = 32;

    @Override
    public InputStream stream(OutgoingShardUnit outgoing) {
        return new OutgoingShardUnitStream(
                head(outgoing.unit()), outgoing.unit().buffer(), outgoing.pooledBuffer());
    }

    private static byte[] head(ShardUnitData unit) {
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
}
