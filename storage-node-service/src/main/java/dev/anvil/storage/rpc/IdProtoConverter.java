package dev.anvil.storage.rpc;

import static dev.anvil.runtime.failure.RequestArguments.read;

import com.google.protobuf.ByteString;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.message.UuidBytes;
import java.util.Optional;
import java.util.UUID;

/** Converts ids between the domain and protobuf. */
final class IdProtoConverter {
    private IdProtoConverter() {}

    static ShardId shard(ByteString bytes) {
        return read(bytes, id -> new ShardId(UuidBytes.toUuid(id)));
    }

    static ByteString bytes(ShardId shard) {
        return UuidBytes.of(shard.value());
    }

    /** Returns empty if the request has no stamp, like the listings of a verification. */
    static Optional<CatalogueStamp> stamp(dev.anvil.storage.v1.CatalogueStamp message) {
        if (message.getCatalogueId().isEmpty()) {
            return Optional.empty();
        }
        UUID catalogue = read(message.getCatalogueId(), UuidBytes::toUuid);
        return Optional.of(new CatalogueStamp(catalogue, message.getEpoch()));
    }

    static DriveId drive(String text) {
        return read(text, DriveId::parse);
    }
}
