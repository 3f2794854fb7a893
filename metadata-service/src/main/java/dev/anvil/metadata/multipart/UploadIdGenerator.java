package dev.anvil.metadata.multipart;

import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.TimeOrderedUuid;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * Generates the ids of multipart uploads: a time-ordered UUID, so that ids sort by age, and a checksum over the UUID,
 * the bucket and the key. The checksum distinguishes an upload that no longer exists from an id that was never issued,
 * without keeping a row.
 */
final class UploadIdGenerator {
    private static final int UNIQUE_LENGTH = 32;

    private UploadIdGenerator() {}

    static UploadId create(Instant created, BucketId bucket, ObjectKey key) {
        String unique = TimeOrderedUuid.create(created).toString().replace("-", "");
        return new UploadId(unique + checksum(unique, bucket, key));
    }

    /** Returns whether the id was generated for this bucket and key. */
    static boolean wasIssued(UploadRef upload) {
        String id = upload.id().value();
        return id.length() == UNIQUE_LENGTH + 2 * Integer.BYTES
                && id.substring(UNIQUE_LENGTH)
                        .equals(checksum(id.substring(0, UNIQUE_LENGTH), upload.bucket(), upload.key()));
    }

    private static String checksum(String unique, BucketId bucket, ObjectKey key) {
        CRC32C checksum = new CRC32C();
        checksum.update((unique + bucket.value() + key.value()).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }
}
