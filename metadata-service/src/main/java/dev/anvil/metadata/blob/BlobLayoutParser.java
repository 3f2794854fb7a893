package dev.anvil.metadata.blob;

import dev.anvil.catalogue.PartLayout;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.RedundancyScheme;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Parses the binary format of the SQL functions pack_blob and pack_parts. */
public final class BlobLayoutParser {
    /**
     * The blobs that hold the selected bytes of an object.
     *
     * @param remainingBlobs the blobs after {@code blobs}, without their layouts
     */
    public record SelectedBlobs(List<PartLayout> blobs, ObjectBlobOffsets remainingBlobs) {
        static final SelectedBlobs NONE = new SelectedBlobs(List.of(), ObjectBlobOffsets.NONE);
    }

    private final ByteBuffer buffer;

    private BlobLayoutParser(byte[] packed) {
        this.buffer = ByteBuffer.wrap(packed);
    }

    public static SelectedBlobs parse(byte @Nullable [] packed) {
        if (packed == null) {
            return SelectedBlobs.NONE;
        }
        BlobLayoutParser parser = new BlobLayoutParser(packed);
        int count = parser.buffer.getInt();
        List<PartLayout> blobs = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int partNumber = parser.buffer.getInt();
            long offset = parser.buffer.getLong();
            blobs.add(new PartLayout(partNumber, offset, parser.nextBlob()));
        }
        return new SelectedBlobs(
                blobs, parser.buffer.hasRemaining() ? new ObjectBlobOffsets(parser.buffer) : ObjectBlobOffsets.NONE);
    }

    public static BlobLayout parseBlob(byte[] packed) {
        return new BlobLayoutParser(packed).nextBlob();
    }

    private BlobLayout nextBlob() {
        BlobId id = new BlobId(new UUID(buffer.getLong(), buffer.getLong()));
        long length = buffer.getLong();
        RedundancyScheme scheme = new RedundancyScheme(buffer.getShort(), buffer.getShort());
        int unitBytes = buffer.getInt();
        byte[] placement = new byte[buffer.getInt()];
        buffer.get(placement);
        return new BlobLayout(id, length, scheme, unitBytes, ShardPlacementCodec.decode(id, placement));
    }
}
