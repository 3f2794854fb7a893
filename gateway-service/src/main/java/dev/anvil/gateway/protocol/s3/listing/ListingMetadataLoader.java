package dev.anvil.gateway.protocol.s3.listing;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.protocol.s3.ListedObjectAuthorizer;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.http.CpuTimeSlicer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Serves MinIO's parameter {@code metadata=true}, with which a listing contains the metadata and tags of its objects.
 * Each object is looked up and authorized as for a read, so other listings do not pay for this.
 */
@Component
final class ListingMetadataLoader {
    /** Limits the look-ups of one request. */
    static final int MAX_PAGE = 250;

    /** The metadata service executes concurrent look-ups in one statement. */
    private static final int CONCURRENT_LOOK_UPS = 8;

    /** A page ends after this much metadata, so that it fits into the memory of one request. */
    static final int MAX_CHARACTERS = 256 * 1024;

    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final ListedObjectAuthorizer authorizer;

    ListingMetadataLoader(ObjectCatalogue objects, StaleBucketRetry bucketRetry, ListedObjectAuthorizer authorizer) {
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.authorizer = authorizer;
    }

    /** @param metadata the additional XML elements of the objects in the page */
    record Described<P>(P page, Map<ObjectSummary, String> metadata) {}

    /** @param version null for common prefixes, delete markers, and objects that were deleted after the listing */
    private record LookUp(ListEntry listed, @Nullable ObjectVersion version) {}

    /** Returns the number of entries that a page of this request may have. */
    static int pageSize(S3RequestContext context, int requested) {
        return isRequested(context) ? Math.min(requested, MAX_PAGE) : requested;
    }

    private static boolean isRequested(S3RequestContext context) {
        return context.operation() != S3Operation.LIST_OBJECTS
                && "true".equalsIgnoreCase(context.parameters().get("metadata"));
    }

    Described<ObjectPage> describe(S3Request.OfBucket request, ObjectPage page) {
        if (!isRequested(request.context())) {
            return new Described<>(page, Map.of());
        }
        List<ListEntry> entries = new ArrayList<>();
        Map<ObjectSummary, String> metadata = new HashMap<>();
        return new Described<>(
                load(request, page.entries(), entries, metadata)
                        .map(last -> new ObjectPage(entries, true, last.key().value()))
                        .orElseGet(() -> new ObjectPage(entries, page.more(), page.nextAfter())),
                metadata);
    }

    Described<VersionPage> describe(S3Request.OfBucket request, VersionPage page) {
        if (!isRequested(request.context())) {
            return new Described<>(page, Map.of());
        }
        List<ListEntry> entries = new ArrayList<>();
        Map<ObjectSummary, String> metadata = new HashMap<>();
        return new Described<>(
                load(request, page.entries(), entries, metadata)
                        .map(last -> new VersionPage(
                                entries,
                                true,
                                last.key().value(),
                                last.version().value()))
                        .orElseGet(() ->
                                new VersionPage(entries, page.more(), page.nextKeyMarker(), page.nextVersionMarker())),
                metadata);
    }

    /**
     * Fills {@code entries} and {@code metadata}. An object that was replaced after the listing appears as it is now,
     * and a deleted one is left out, so that no entry has the metadata of other content or lacks its own.
     *
     * @return the last entry, if the page has to end early
     */
    private Optional<ObjectSummary> load(
            S3Request.OfBucket request,
            List<ListEntry> listed,
            List<ListEntry> entries,
            Map<ObjectSummary, String> metadata) {
        CpuTimeSlicer slice = new CpuTimeSlicer();
        int characters = 0;
        // In groups, because a concurrent stream that is left early would not end its look-ups.
        for (int start = 0; start < listed.size(); start += CONCURRENT_LOOK_UPS) {
            List<LookUp> group = listed.subList(start, Math.min(listed.size(), start + CONCURRENT_LOOK_UPS)).stream()
                    .gather(Gatherers.mapConcurrent(CONCURRENT_LOOK_UPS, entry -> lookUp(request, entry)))
                    .toList();
            for (LookUp lookUp : group) {
                ObjectVersion version = lookUp.version();
                if (version != null) {
                    slice.pauseIfOver();
                    ObjectSummary summary = summaryOf(version);
                    String xml = elements(request, version);
                    entries.add(summary);
                    metadata.put(summary, xml);
                    characters += xml.length();
                    if (characters >= MAX_CHARACTERS && !lookUp.listed().equals(listed.getLast())) {
                        return Optional.of(summary);
                    }
                } else if (!(lookUp.listed() instanceof ObjectSummary object) || object.deleteMarker()) {
                    entries.add(lookUp.listed());
                }
            }
        }
        return Optional.empty();
    }

    private LookUp lookUp(S3Request.OfBucket request, ListEntry entry) {
        if (!(entry instanceof ObjectSummary object) || object.deleteMarker()) {
            return new LookUp(entry, null);
        }
        VersionId id = request.context().operation() == S3Operation.LIST_OBJECT_VERSIONS ? object.version() : null;
        try {
            ResolvedVersion found =
                    bucketRetry.call(request.bucket(), bucket -> objects.lookUp(bucket.id(), object.key(), id, null));
            return new LookUp(entry, found instanceof ObjectVersion version ? version : null);
        } catch (ServiceFailure e) {
            if (!e.is(RefusalReason.NO_SUCH_KEY) && !e.is(RefusalReason.NO_SUCH_VERSION)) {
                throw e;
            }
            return new LookUp(entry, null);
        }
    }

    private String elements(S3Request.OfBucket request, ObjectVersion version) {
        StringBuilder xml = new StringBuilder();
        if (authorizer.allows(request, S3Operation.HEAD_OBJECT, version)) {
            ListedMetadataXml.appendMetadata(xml, version.attributes());
        }
        if (!version.attributes().tags().isEmpty()
                && authorizer.allows(request, S3Operation.GET_OBJECT_TAGGING, version)) {
            ListedMetadataXml.appendTags(xml, version.attributes().tags());
        }
        return xml.toString();
    }

    private static ObjectSummary summaryOf(ObjectVersion version) {
        return new ObjectSummary(
                version.key(),
                version.version(),
                version.latest(),
                false,
                version.size(),
                version.etag(),
                version.modified(),
                version.attributes().header(StoredHttpHeader.STORAGE_CLASS),
                version.checksums().stream()
                        .map(stored -> stored.checksum().algorithm())
                        .toList(),
                version.checksums().stream().anyMatch(StoredChecksum::composite));
    }
}
