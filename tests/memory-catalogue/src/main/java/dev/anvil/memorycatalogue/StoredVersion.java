package dev.anvil.memorycatalogue;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.PartLayout;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A version of an object, or a delete marker if it has no content. */
record StoredVersion(
        ObjectKey key,
        VersionId id,
        Instant modified,
        @Nullable Content content,
        ObjectAttributes attributes) {
    /** Fewer than in the real catalogue, so that small multipart objects need several pages. */
    private static final int LAYOUTS = 2;

    /** @param parts empty if the object was not uploaded in parts */
    record Content(
            long size, ETag etag, List<StoredChecksum> checksums, List<PartLayout> layouts, List<ObjectPart> parts) {
        List<PartLayout> select(ByteSelection bytes) {
            if (parts.isEmpty()) {
                return layouts;
            } else if (bytes.part() > 0) {
                return layouts.stream()
                        .filter(part -> part.number() == bytes.part())
                        .toList();
            }
            long from = bytes.offset() < 0 ? Math.max(0, size + bytes.offset()) : bytes.offset();
            long to = bytes.length() == 0 || bytes.length() > size - from ? size : from + bytes.length();
            long start = layouts.stream()
                    .mapToLong(PartLayout::offset)
                    .filter(at -> at <= from)
                    .max()
                    .orElse(0);
            return layouts.stream()
                    .filter(part -> part.offset() >= start && part.offset() < to)
                    .toList();
        }
    }

    boolean isMarker() {
        return content == null;
    }

    /** Must not be called for a delete marker. */
    Content object() {
        return Objects.requireNonNull(content);
    }

    List<PartLayout> layouts() {
        return content == null ? List.of() : content.layouts;
    }

    StoredVersion with(ObjectAttributes other) {
        return new StoredVersion(key, id, modified, content, other);
    }

    StoredVersion with(Content other) {
        return new StoredVersion(key, id, modified, other, attributes);
    }

    CommittedVersion committed(boolean versioned) {
        return new CommittedVersion(id, modified, object().etag, object().size, versioned, object().checksums);
    }

    ResolvedVersion resolve(boolean latest, @Nullable ByteSelection bytes) {
        if (content == null) {
            return new DeleteMarker(key, id, latest, modified);
        }
        List<PartLayout> selected = bytes == null ? List.of() : content.select(bytes);
        ByteBuffer later = ByteBuffer.allocate(selected.size() * 3 * Long.BYTES);
        selected.stream()
                .skip(LAYOUTS)
                .forEach(part -> later.putLong(part.offset())
                        .putLong(part.blob().blob().value().getMostSignificantBits())
                        .putLong(part.blob().blob().value().getLeastSignificantBits()));
        return new ObjectVersion(
                key,
                id,
                latest,
                content.size,
                content.etag,
                modified,
                content.checksums,
                attributes,
                selected.stream().limit(LAYOUTS).toList(),
                new ObjectBlobOffsets(later.flip()),
                content.parts.size());
    }

    ObjectSummary summary(boolean latest) {
        List<StoredChecksum> checksums = content == null ? List.of() : content.checksums;
        return new ObjectSummary(
                key,
                id,
                latest,
                content == null,
                content == null ? 0 : content.size,
                content == null ? null : content.etag,
                modified,
                attributes.header(StoredHttpHeader.STORAGE_CLASS),
                checksums.stream().map(stored -> stored.checksum().algorithm()).toList(),
                checksums.stream().anyMatch(StoredChecksum::composite));
    }
}
