package dev.anvil.console.object;

import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.FoundObject;
import dev.anvil.client.MessageTimes;
import dev.anvil.console.preview.FileKind;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * A row of a folder: an object, or a folder inside it.
 *
 * @param modified when the object was written or deleted
 * @param marker the version of the delete marker, or null if the object is not deleted
 * @param deleter the name of the author that deleted the object, if the listing has it
 */
public record ListingEntry(
        String key,
        String name,
        boolean isFolder,
        long size,
        @Nullable Instant modified,
        String icon,
        @Nullable String marker,
        @Nullable String deleter) {
    static ListingEntry of(CommonPrefix folder) {
        return ofFolder(folder.prefix());
    }

    static ListingEntry ofFolder(String prefix) {
        return new ListingEntry(prefix, Folder.nameOf(prefix), true, 0, null, "folder", null, null);
    }

    /** Returns the prefix of the folder that contains this entry. */
    public String parent() {
        return Folder.of("", key).prefix();
    }

    static ListingEntry of(FoundObject object) {
        return file(object.getKey(), object.getSize(), MessageTimes.instant(object.getModified()), null);
    }

    static ListingEntry of(S3Object object) {
        return file(object.key(), object.size(), object.lastModified(), null);
    }

    static ListingEntry of(DeleteMarkerEntry marker) {
        return file(marker.key(), 0, marker.lastModified(), marker.versionId());
    }

    /** A deleted object in the history, which may be in a folder below the one with the prefix. */
    static ListingEntry of(Difference deleted, String prefix) {
        String key = deleted.getKey();
        return new ListingEntry(
                key,
                key.substring(prefix.length()),
                false,
                deleted.getSize(),
                deleted.hasEdited() ? MessageTimes.instant(deleted.getEdited()) : null,
                FileKind.of(key).icon(),
                null,
                deleted.hasAuthor() ? deleted.getAuthor().getName() : null);
    }

    private static ListingEntry file(String key, long size, Instant modified, @Nullable String marker) {
        return new ListingEntry(
                key, Folder.nameOf(key), false, size, modified, FileKind.of(key).icon(), marker, null);
    }
}
