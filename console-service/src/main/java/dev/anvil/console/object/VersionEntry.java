package dev.anvil.console.object;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/**
 * A version of an object.
 *
 * @param marker whether it marks the object as deleted
 */
public record VersionEntry(String id, boolean marker, boolean latest, Instant modified, long size) {
    private static final int MAX_VERSIONS = 100;
    private static final int ID_CHARACTERS = 6;
    private static final Comparator<VersionEntry> NEWEST_FIRST = Comparator.comparing(VersionEntry::latest)
            .thenComparing(VersionEntry::modified)
            .reversed();

    /** Returns the newest versions of an object, the newest first. */
    static List<VersionEntry> list(S3Client client, String bucket, String key) {
        ListObjectVersionsResponse page = client.listObjectVersions(
                request -> request.bucket(bucket).prefix(key).maxKeys(MAX_VERSIONS));
        Stream<VersionEntry> versions = page.versions().stream()
                .filter(version -> version.key().equals(key))
                .map(VersionEntry::of);
        Stream<VersionEntry> markers = page.deleteMarkers().stream()
                .filter(marker -> marker.key().equals(key))
                .map(VersionEntry::of);
        return Stream.concat(versions, markers).sorted(NEWEST_FIRST).toList();
    }

    /** Numbers the versions from the oldest one. If the list may lack the oldest ones, the end of the id is used. */
    public String label(List<VersionEntry> newestFirst) {
        return "Version "
                + (newestFirst.size() < MAX_VERSIONS
                        ? newestFirst.stream()
                                .skip(newestFirst.indexOf(this))
                                .filter(each -> !each.marker)
                                .count()
                        : id.substring(Math.max(0, id.length() - ID_CHARACTERS)));
    }

    private static VersionEntry of(ObjectVersion version) {
        return new VersionEntry(version.versionId(), false, version.isLatest(), version.lastModified(), version.size());
    }

    private static VersionEntry of(DeleteMarkerEntry marker) {
        return new VersionEntry(marker.versionId(), true, marker.isLatest(), marker.lastModified(), 0);
    }
}
