package dev.anvil.metadata.object;

import static dev.anvil.metadata.RegionalCatalogue.versionId;

import dev.anvil.catalogue.DeletionRefused;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.UploadQuery;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes random calls of a catalogue, and describes their results without the ids and times that differ between runs.
 * Only a bucket that begins with versioning gets locks and replicas; the others change their versioning.
 */
final class RandomCalls {
    private static final List<String> KEYS = List.of("a", "a/", "a/b", "c/d/e");
    private static final Instant PAST = Instant.parse("2020-01-01T00:00:00Z");
    private static final Instant FUTURE = Instant.parse("2100-01-01T00:00:00Z");
    private static final Pattern PRESENT = Pattern.compile("(?!2020|2100)\\b\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");

    /** Entity tags of single blobs begin with zeros, and those of uploads end with the number of parts. */
    private static final Pattern ID = Pattern.compile(
            "\\b(upload-\\d+|\\p{XDigit}{40}|(?!0000)\\p{XDigit}{32}(?!-)|\\p{XDigit}{8}(-\\p{XDigit}+){4})\\b");

    private final CatalogueUnderTest catalogue;
    private final ObjectCatalogue objects;
    private final UploadCatalogue uploads;
    private final Versioning initial;
    private final BucketId bucket;
    private final Random random;
    private final Map<String, String> idNames = new HashMap<>();
    private final Map<ObjectKey, UploadRef> openUploads = new HashMap<>();
    private final List<Original> originals = new ArrayList<>();
    private List<ObjectSummary> stored = List.of();

    RandomCalls(CatalogueUnderTest catalogue, Versioning initial, Random random) {
        this.catalogue = catalogue;
        this.objects = catalogue.objects();
        this.uploads = catalogue.uploads();
        this.initial = initial;
        this.bucket = catalogue.bucket(initial);
        this.random = random;
    }

    /** Makes a change and a read, and returns their results and the versions of the bucket. */
    String next() {
        ObjectKey key = key();
        String results = attempt(() -> change(key)) + "\n" + attempt(() -> read(key)) + "\n";
        stored = objects.listVersions(new VersionQuery(bucket, "", "", "", "", 1_000)).entries().stream()
                .map(ObjectSummary.class::cast)
                .toList();
        String versions = stored.stream()
                .map(version -> version.version() + " " + version.latest())
                .toList()
                .toString();
        return ID.matcher(PRESENT.matcher(results + versions).replaceAll("now"))
                .replaceAll(id -> idNames.computeIfAbsent(id.group(), _ -> "id" + idNames.size()));
    }

    private static String attempt(Supplier<?> call) {
        try {
            return String.valueOf(call.get());
        } catch (ServiceFailure e) {
            return e.refusal().name();
        }
    }

    private Object change(ObjectKey key) {
        return switch (random.nextInt(14)) {
            case 0, 1, 2 ->
                catalogue.commit(new ObjectCommit(
                        bucket,
                        key,
                        versionId(),
                        content(oneOf(0, 1, 2, 3), Checksum.Algorithm.CRC32),
                        attributes(),
                        conditions(key),
                        null,
                        original()));
            case 3, 4 -> objects.delete(bucket, deletion(key));
            case 5 ->
                objects.deleteAll(bucket, List.of(deletion(key()), deletion(key), deletion(key))).stream()
                        .map(result -> result instanceof DeletionRefused refused ? refused.refusal() : result)
                        .toList();
            case 6, 7 -> {
                ObjectKey source = key();
                yield objects.copy(new ObjectCopyCommit(
                        bucket,
                        source,
                        version(source),
                        conditions(source),
                        bucket,
                        key,
                        versionId(),
                        sometimes(this::attributes),
                        sometimes(this::tags),
                        conditions(key),
                        null));
            }
            case 8 ->
                random.nextBoolean()
                        ? objects.putTags(bucket, object(key), tags(), null)
                        : objects.putAcl(bucket, object(key), sometimes(this::text), null);
            case 9, 10 -> initial == Versioning.ENABLED ? lock(key) : changeVersioning();
            default -> continueUpload(key);
        };
    }

    private Object read(ObjectKey key) {
        String prefix = oneOf("", "", "a", "a/", "c/");
        String delimiter = oneOf("", "/");
        String after = oneOf("", "", "a", "a/", "c/d");
        int limit = random.nextInt(4);
        return switch (random.nextInt(8)) {
            case 0 -> objects.list(new ListQuery(bucket, prefix, delimiter, after, limit));
            case 1 -> {
                VersionPage page = objects.listVersions(new VersionQuery(bucket, prefix, delimiter, after, "", limit));
                yield List.of(
                        page,
                        objects.listVersions(new VersionQuery(
                                bucket, prefix, delimiter, page.nextKeyMarker(), page.nextVersionMarker(), 2)));
            }
            case 2 -> uploads.list(new UploadQuery(bucket, prefix, delimiter, after, "", limit));
            case 3 -> objects.parts(bucket, key, version(key), random.nextInt(2), limit);
            default -> lookUp(key);
        };
    }

    /** A catalogue may choose how many blobs it returns with their layout. */
    private Object lookUp(ObjectKey key) {
        ByteSelection bytes = random.nextInt(5) == 0
                ? null
                : oneOf(ByteSelection.ALL, ByteSelection.last(1), ByteSelection.part(2), ByteSelection.range(1, 1));
        var found = objects.lookUp(
                bucket, key, objects.lookUp(bucket, key, version(key), null).version(), bytes);
        return found instanceof ObjectVersion object
                ? List.of(
                        object.version(),
                        object.latest(),
                        object.size(),
                        object.content(),
                        object.checksums(),
                        object.attributes(),
                        object.partCount(),
                        object.blobs().count(),
                        object.parts().stream()
                                .limit(1)
                                .map(part -> part.number() + "@" + part.offset())
                                .toList())
                : found;
    }

    private Object changeVersioning() {
        if (initial != Versioning.OFF
                || stored.stream().anyMatch(version -> !version.version().isNull())
                || random.nextInt(30) == 0) {
            catalogue.setVersioning().accept(bucket, oneOf(Versioning.ENABLED, Versioning.SUSPENDED));
        }
        return "versioning";
    }

    private Object lock(ObjectKey key) {
        if (random.nextInt(3) == 0) {
            Supplier<Instant> time = () -> oneOf(PAST, FUTURE).plusMillis(random.nextInt(1 << 30));
            AttributeChangeTimes times = new AttributeChangeTimes(sometimes(time), sometimes(time), sometimes(time));
            objects.mergeReplica(bucket, object(key), attributes().with(times), random.nextBoolean(), null);
            return "merged";
        }
        return objects.changeObjectLock(
                bucket,
                key,
                version(key),
                random.nextBoolean()
                        ? new ObjectLockChange.LegalHoldChange(random.nextBoolean())
                        : new ObjectLockChange.RetentionChange(retention(), random.nextBoolean()),
                null);
    }

    private Object continueUpload(ObjectKey key) {
        UploadRef upload = openUploads.get(key);
        if (upload == null) {
            return beginUpload(key);
        }
        List<CompletedPart> parts = uploads.listParts(upload, oneOf(0, 0, 1), oneOf(1, 2, 3)).parts().stream()
                .map(part -> new CompletedPart(
                        part.number(), random.nextInt(10) == 0 ? RegionalCatalogue.etag(0) : part.etag(), List.of()))
                .toList();
        Object result = "aborted";
        if (random.nextInt(5) == 0) {
            uploads.abort(upload);
        } else {
            result = uploads.complete(new UploadCompletion(
                    upload,
                    versionId(),
                    parts,
                    conditions(key),
                    List.of(),
                    random.nextInt(10) == 0 ? OptionalLong.of(1) : OptionalLong.empty(),
                    null,
                    null));
        }
        openUploads.remove(key);
        return result;
    }

    private Object beginUpload(ObjectKey key) {
        Checksum.Algorithm algorithm = oneOf(Checksum.Algorithm.values());
        UploadRef upload = new UploadRef(
                bucket,
                key,
                uploads.create(new NewUpload(
                                bucket,
                                key,
                                attributes(),
                                random.nextInt(4) == 0 ? null : algorithm,
                                random.nextBoolean(),
                                null,
                                null,
                                conditions(key)))
                        .id());
        openUploads.put(key, upload);
        uploads.commitPart(new PartCommit(upload, 1, content(CatalogueUnderTest.MIN_PART_BYTES, algorithm)));
        uploads.commitPart(new PartCommit(upload, 2, content(random.nextInt(3), algorithm)));
        if (random.nextBoolean()) {
            uploads.commitPart(new PartCommit(upload, oneOf(2, 5), content(1, algorithm)));
        }
        return uploads.listParts(upload, 0, 2);
    }

    private DeletionRequest deletion(ObjectKey key) {
        VersionId version = version(key);
        return new DeletionRequest(
                key, version, conditions(key), random.nextBoolean(), version == null ? original() : null);
    }

    private @Nullable Original original() {
        if (initial != Versioning.ENABLED || random.nextInt(3) > 0) {
            return null;
        } else if (originals.isEmpty() || random.nextBoolean()) {
            Instant modified = PAST.plusSeconds(random.nextInt(10_000)).plusMillis(originals.size());
            originals.add(new Original(versionId(), modified, false));
        }
        return originals.getLast();
    }

    private WritePreconditions conditions(ObjectKey key) {
        if (random.nextInt(3) > 0) {
            return WritePreconditions.NONE;
        }
        String current = versionsOf(key)
                .findFirst()
                .map(ObjectSummary::etag)
                .map(Object::toString)
                .orElse("none");
        Supplier<String> etag = () -> oneOf("*", current, "other");
        Supplier<Instant> time = () -> oneOf(PAST, FUTURE);
        return new WritePreconditions(
                sometimes(etag), sometimes(etag), sometimes(time), sometimes(time), sometimes(() -> 1L));
    }

    private UncommittedContent content(long size, Checksum.Algorithm algorithm) {
        byte[] checksum = new byte[algorithm.length()];
        random.nextBytes(checksum);
        return new UncommittedContent(
                size,
                RegionalCatalogue.etag(random.nextInt()),
                List.of(StoredChecksum.ofFullObject(new Checksum(algorithm, checksum))),
                size == 0 ? null : RegionalCatalogue.blob(size));
    }

    private ObjectAttributes attributes() {
        boolean locks = initial == Versioning.ENABLED && random.nextBoolean();
        return ObjectAttributes.of(Map.of(StoredHttpHeader.STORAGE_CLASS, text()), Map.of("name", text()), tags())
                .withAcl(sometimes(this::text))
                .with(new Protection(
                        locks ? retention() : null,
                        locks ? sometimes(random::nextBoolean) : null,
                        sometimes(() -> new Encryption.ServiceKey(text(), text()))));
    }

    private @Nullable Retention retention() {
        return random.nextInt(4) == 0
                ? null
                : new Retention(
                        oneOf(RetentionMode.values()), oneOf(PAST, FUTURE).plusSeconds(random.nextInt(1 << 20)));
    }

    private ObjectVersion object(ObjectKey key) {
        if (objects.lookUp(bucket, key, version(key), null) instanceof ObjectVersion object) {
            return object;
        }
        throw ServiceFailure.invalid("a delete marker has no settings");
    }

    private @Nullable VersionId version(ObjectKey key) {
        VersionId[] known = Stream.concat(versionsOf(key).map(ObjectSummary::version), Stream.of(VersionId.NULL))
                .toArray(VersionId[]::new);
        return random.nextBoolean() ? null : oneOf(known);
    }

    private Stream<ObjectSummary> versionsOf(ObjectKey key) {
        return stored.stream().filter(version -> version.key().equals(key));
    }

    private ObjectKey key() {
        return new ObjectKey(KEYS.get(random.nextInt(KEYS.size())));
    }

    private List<Tag> tags() {
        return random.nextBoolean() ? List.of() : List.of(new Tag("tag", text()));
    }

    private String text() {
        return "t" + random.nextInt(1_000);
    }

    private <T> @Nullable T sometimes(Supplier<T> value) {
        return random.nextInt(3) == 0 ? value.get() : null;
    }

    @SafeVarargs
    private <T> T oneOf(T... values) {
        return values[random.nextInt(values.length)];
    }
}
