package dev.anvil.metadata.linearizability;

import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/** Calls the classes of the catalogue directly, without a service. */
final class CatalogueKeys implements Keys {
    private static final long PART_BYTES = 5 << 20;

    private final RegionalCatalogue catalogue;
    private final List<BucketId> buckets;

    CatalogueKeys(RegionalCatalogue catalogue) {
        this.catalogue = catalogue;
        this.buckets = List.of(
                catalogue.bucket(Versioning.OFF),
                catalogue.bucket(Versioning.ENABLED),
                catalogue.bucket(Versioning.SUSPENDED),
                catalogue.bucket(Versioning.ENABLED));
    }

    @Override
    public int buckets() {
        return buckets.size();
    }

    private BucketId bucket(Place place) {
        return buckets.get(place.bucket());
    }

    @Override
    public Change put(Place place, String value, @Nullable String ifMatch, @Nullable String ifNoneMatch) {
        // Some objects are empty, because their commits are remembered differently.
        long size = ifNoneMatch == null ? 100 : 0;
        ObjectCommit commit = new ObjectCommit(
                bucket(place),
                new ObjectKey(place.key()),
                RegionalCatalogue.versionId(),
                new UncommittedContent(
                        size, new ETag(value), List.of(), size == 0 ? null : RegionalCatalogue.blob(size)),
                ObjectAttributes.NONE,
                new WritePreconditions(ifMatch, ifNoneMatch, null, null, null),
                null,
                null);
        return () -> ask(() -> catalogue.commits.commit(commit).etag().value());
    }

    @Override
    public Change delete(Place place) {
        return () -> ask(() -> {
            catalogue.delete(bucket(place), place.key());
            return "";
        });
    }

    @Override
    public Change copy(Place source, String ifMatch, Place place) {
        ObjectCopyCommit copy = new ObjectCopyCommit(
                bucket(source),
                new ObjectKey(source.key()),
                null,
                RegionalCatalogue.ifMatch(ifMatch),
                bucket(place),
                new ObjectKey(place.key()),
                RegionalCatalogue.versionId(),
                null,
                null,
                WritePreconditions.NONE,
                null);
        return () -> ask(() -> catalogue.commits.copy(copy).etag().value());
    }

    @Override
    public Change upload(Place place, String part) {
        int number = 1;
        ObjectKey key = new ObjectKey(place.key());
        UploadRef ref = ask(() -> new UploadRef(
                bucket(place),
                key,
                catalogue
                        .uploads
                        .create(new NewUpload(bucket(place), key, ObjectAttributes.NONE, null, false, null, null))
                        .id()));
        ask(() -> catalogue.uploads.commitPart(new PartCommit(
                ref,
                number,
                new UncommittedContent(PART_BYTES, new ETag(part), List.of(), RegionalCatalogue.blob(PART_BYTES)))));
        UploadCompletion completion = new UploadCompletion(
                ref,
                RegionalCatalogue.versionId(),
                List.of(new CompletedPart(number, new ETag(part), List.of())),
                WritePreconditions.NONE,
                List.of(),
                OptionalLong.empty(),
                null,
                null);
        return () -> ask(() -> catalogue.completions.complete(completion).etag().value());
    }

    @Override
    public Map<String, String> list(int bucket) {
        return ask(() ->
                catalogue.listings.objects(new ListQuery(buckets.get(bucket), "key/", "", "", 100)).entries().stream()
                        .map(ObjectSummary.class::cast)
                        .collect(Collectors.toMap(
                                summary -> summary.key().value(), summary -> String.valueOf(summary.etag()))));
    }

    @Override
    public String look(Place place) {
        return ask(() -> {
            try {
                return catalogue.find(bucket(place), place.key()) instanceof ObjectVersion seen
                        ? seen.etag().value()
                        : "";
            } catch (ServiceFailure _) {
                return "";
            }
        });
    }

    @Override
    public void version(int bucket, Versioning versioning) {
        ask(() -> {
            catalogue.buckets.setVersioning(buckets.get(bucket), versioning);
            return "";
        });
    }

    private static <T> T ask(Supplier<T> question) {
        try {
            return question.get();
        } catch (DataAccessException | TransactionException broken) {
            throw new Unanswered(broken);
        }
    }
}
