package dev.anvil.blob.peer;

import dev.anvil.model.CatalogueIdAndEpoch;
import dev.anvil.runtime.message.UuidBytes;
import java.util.Optional;

/** Converts catalogue stamps to protobuf messages. */
public final class CatalogueIdAndEpochProtoConverter {
    private CatalogueIdAndEpochProtoConverter() {}

    public static dev.anvil.storage.v1.CatalogueStamp message(CatalogueIdAndEpoch stamp) {
        return dev.anvil.storage.v1.CatalogueStamp.newBuilder()
                .setCatalogueId(UuidBytes.of(stamp.catalogue()))
                .setEpoch(stamp.epoch())
                .build();
    }

    /** Returns an empty message if the stamp is not known yet. */
    static dev.anvil.storage.v1.CatalogueStamp message(Optional<CatalogueIdAndEpoch> stamp) {
        return stamp.map(CatalogueIdAndEpochProtoConverter::message)
                .orElseGet(dev.anvil.storage.v1.CatalogueStamp::getDefaultInstance);
    }
}
