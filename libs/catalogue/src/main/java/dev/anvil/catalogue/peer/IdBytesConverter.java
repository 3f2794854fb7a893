package dev.anvil.catalogue.peer;

import com.google.protobuf.ByteString;
import dev.anvil.model.BlobId;
import dev.anvil.model.BucketId;
import dev.anvil.model.PointInTime;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.message.UuidBytes;
import java.util.Collection;
import java.util.List;

/** Converts the ids of buckets, blobs and shards to and from the 16 bytes in protobuf messages. */
public final class IdBytesConverter {
    private static final int UUID_BYTES = 16;

    private IdBytesConverter() {}

    /** A point in time follows the 16 bytes as text. Calls that cannot read the past refuse such an id. */
    public static ByteString of(BucketId bucket) {
        ByteString id = UuidBytes.of(bucket.value());
        PointInTime at = bucket.at();
        return at == null ? id : id.concat(ByteString.copyFromUtf8(at.toString()));
    }

    public static ByteString of(BlobId blob) {
        return UuidBytes.of(blob.value());
    }

    public static ByteString of(ShardId shard) {
        return UuidBytes.of(shard.value());
    }

    public static List<ByteString> ofBlobs(Collection<BlobId> blobs) {
        return blobs.stream().map(IdBytesConverter::of).toList();
    }

    public static List<ByteString> ofShards(Collection<ShardId> shards) {
        return shards.stream().map(IdBytesConverter::of).toList();
    }

    public static BucketId bucket(ByteString bytes) {
        return new BucketId(UuidBytes.toUuid(bytes));
    }

    /** For calls that can also read a bucket as it was at a point in time. */
    public static BucketId bucketToRead(ByteString bytes) {
        return bytes.size() <= UUID_BYTES
                ? bucket(bytes)
                : bucket(bytes.substring(0, UUID_BYTES))
                        .at(PointInTime.parse(bytes.substring(UUID_BYTES).toStringUtf8()));
    }

    public static BlobId blob(ByteString bytes) {
        return new BlobId(UuidBytes.toUuid(bytes));
    }

    public static ShardId shard(ByteString bytes) {
        return new ShardId(UuidBytes.toUuid(bytes));
    }

    public static List<BlobId> blobs(List<ByteString> ids) {
        return ids.stream().map(IdBytesConverter::blob).toList();
    }

    public static List<ShardId> shards(List<ByteString> ids) {
        return ids.stream().map(IdBytesConverter::shard).toList();
    }
}
