package dev.anvil.gateway.content;

import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.gateway.body.BodyDigests;
import dev.anvil.gateway.encryption.NewObjectDataKey;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A verified body that is stored on drives. An empty body has no layout. */
public record BodyWrittenToDrives(
        BodyDigests digests,
        @Nullable BlobLayout layout,
        @Nullable NewObjectDataKey dataKey) {
    /**
     * Returns the content with the checksums that are to be stored. Others were computed only to verify a signature.
     */
    public UncommittedContent toStoredContent(RequiredDigests kept) {
        List<StoredChecksum> checksums = kept.checksums().stream()
                .sorted()
                .flatMap(algorithm -> digests.checksum(algorithm).stream())
                .map(StoredChecksum::ofFullObject)
                .toList();
        ETag etag = dataKey == null ? digests.md5() : dataKey.etag(digests.md5());
        // Content with a key of the client is never repaired, and its digest would help to guess it.
        boolean secret = dataKey != null && dataKey.encryption() instanceof Encryption.CustomerKeyCheck;
        Checksum sha256 = kept.sha256() && !secret
                ? digests.checksum(Checksum.Algorithm.SHA256).orElseThrow()
                : null;
        return new UncommittedContent(digests.length(), etag, checksums, layout, sha256);
    }
}
