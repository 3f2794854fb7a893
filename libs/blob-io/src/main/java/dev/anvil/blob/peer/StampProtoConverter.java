package dev.anvil.blob.peer;

import dev.anvil.model.CatalogueStamp;
import dev.anvil.runtime.message.UuidBytes;
import java.util.Optional;

/** Converts catalogue stamps to protobuf messages. */
final class StampProtoConverter {
    private StampProtoConverter() {}

    static dev.anvil.storage.v1.CatalogueStamp message(CatalogueStamp stamp) {
        return dev.anvil.storage.v1.CatalogueStamp.newBuilder()
                .setCatalogueId(UuidBytes.of(stamp.catalogue()))
                .setEpoch(stamp.epoch())
                .build();
    }

    /** Returns an empty message if the stamp is not known yet. */
    static dev.anvil.storage.v1.CatalogueStamp message(Optional<CatalogueStamp> stamp) {
        return stamp.map(StampProtoConverter::message)
                .orElseGet(dev.anvil.storage.v1.CatalogueStamp::getDefaultInstance);
    }
}
