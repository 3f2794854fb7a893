package dev.anvil.cli.minio;

import dev.anvil.cli.minio.MinioImport.Mode;
import dev.anvil.cli.minio.S3Store.RefusedException;
import dev.anvil.model.CommandFailure;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.Rfc2047HeaderCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.SdkResponse;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import software.amazon.awssdk.services.s3.model.ObjectPart;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.Tag;

/**
 * Copies versions of a bucket from one store to the other. The copies keep ids, times, parts and entity tags, because
 * they are sent like those of MinIO's replication.
 */
final class ObjectVersionTransfer {
    /** The version was overwritten or deleted after it was listed. */
    static final class ChangedException extends IOException {
        ChangedException(ListedVersion version) {
            super("it changed during the copy: " + version);
        }
    }

    /** Uploads must be faster than this. */
    private static final long MIN_BYTES_PER_SECOND = 128 << 10;

    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final String ENCRYPTION = "x-amz-server-side-encryption";
    private static final int MAX_PARTS = 10_000;
    private static final String CHECKSUM = "x-amz-checksum-";
    private static final List<String> METADATA = List.of(
            "content-type",
            "cache-control",
            "content-disposition",
            "content-encoding",
            "content-language",
            "expires",
            "x-amz-storage-class",
            "x-amz-website-redirect-location");

    private final S3Store from;
    private final S3Store to;
    private final String bucket;
    private final boolean objectLock;
    private final Mode mode;
    private final InstantSource clock = InstantSource.system();

    /** @param objectLock whether the bucket has object lock */
    ObjectVersionTransfer(S3Store from, S3Store to, String bucket, boolean objectLock, Mode mode) {
        this.from = from;
        this.to = to;
        this.bucket = bucket;
        this.objectLock = objectLock;
        this.mode = mode;
    }

    void copy(ListedVersion version) throws IOException {
        if (version.deleteMarker()) {
            var replica = replica(version, ReplicaHeaders.ofDeleteMarker()).build();
            to.client()
                    .deleteObject(
                            delete -> delete.bucket(bucket).key(version.key()).overrideConfiguration(replica));
        } else if (version.isMultipart()) {
            try {
                copyParts(version, List.of());
            } catch (RefusedException e) {
                if (e.status() != RANGE_NOT_SATISFIABLE) {
                    throw e;
                }
                copyParts(version, rangesOfParts(version));
            }
        } else {
            copyWhole(version);
        }
    }

    /** Returns the additions to a request with which the copy gets the id and the time of the version. */
    private static AwsRequestOverrideConfiguration.Builder replica(ListedVersion version, Map<String, String> headers) {
        var request = original(version, headers).putRawQueryParameter("versionId", version.hyphenatedId());
        ReplicaHeaders.ofRestoredVersion().forEach(request::putHeader);
        Rfc2047HeaderCodec.encode(request.headers()).forEach(request::putHeader);
        return request;
    }

    private static AwsRequestOverrideConfiguration.Builder original(
            ListedVersion version, Map<String, String> headers) {
        var request = AwsRequestOverrideConfiguration.builder();
        ReplicaHeaders.ofVersion(version.modified()).forEach(request::putHeader);
        headers.forEach(request::putHeader);
        return request;
    }

    private void copyWhole(ListedVersion version) throws IOException {
        ResponseInputStream<GetObjectResponse> content = open(version, _ -> {});
        try {
            Map<String, String> source = headers(content.response());
            var replica = replica(version, headersOfCopy(version, source)).apiCallTimeout(timeout(version.size()));
            checksum(source, false).forEach(replica::putHeader);
            PutObjectResponse stored = to.uploads()
                    .putObject(
                            put -> put.bucket(bucket).key(version.key()).overrideConfiguration(replica.build()),
                            body(content));
            content.close();
            requireSameTag(version, source, stored.eTag());
        } finally {
            content.abort();
        }
    }

    private static RequestBody body(ResponseInputStream<GetObjectResponse> content) {
        return RequestBody.fromInputStream(content, content.response().contentLength());
    }

    private static Duration timeout(long bytes) {
        return S3Store.TIMEOUT.plusSeconds(bytes / MIN_BYTES_PER_SECOND);
    }

    /** Starts a download. Closing it keeps the connection but reads the rest, so after a failure it is aborted. */
    private ResponseInputStream<GetObjectResponse> open(ListedVersion version, Consumer<GetObjectRequest.Builder> part)
            throws ChangedException {
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(bucket)
                .key(version.key())
                .versionId(version.hyphenatedId())
                // With checksumMode(), the SDK would verify the checksum, which the other store does anyway.
                .overrideConfiguration(get -> get.putHeader(CHECKSUM + "mode", "ENABLED"))
                .applyMutation(part)
                .build();
        var content =
                S3Store.find(() -> from.client().getObject(request)).orElseThrow(() -> new ChangedException(version));
        if (!version.hasTag(content.response().eTag())) {
            content.abort();
            throw new ChangedException(version);
        }
        return content;
    }

    private Map<String, String> head(S3Store store, ListedVersion version) {
        return headers(store.client()
                .headObject(head -> head.bucket(bucket)
                        .key(version.key())
                        .versionId(version.hyphenatedId())
                        .checksumMode(ChecksumMode.ENABLED)));
    }

    /** Returns the headers with names in lower case. The stores write UTF-8, but the HTTP client reads Latin-1. */
    private static Map<String, String> headers(SdkResponse response) {
        Map<String, String> headers = new TreeMap<>();
        response.sdkHttpResponse().forEachHeader((name, values) -> {
            byte[] value = String.join(",", values).getBytes(StandardCharsets.ISO_8859_1);
            headers.put(name.toLowerCase(Locale.ROOT), new String(value, StandardCharsets.UTF_8));
        });
        return headers;
    }

    /** If the numbers of the parts have gaps, MinIO does not return the parts by their numbers. */
    private List<String> rangesOfParts(ListedVersion version) throws IOException {
        var attributes = from.client()
                .getObjectAttributes(get -> get.bucket(bucket)
                        .key(version.key())
                        .versionId(version.hyphenatedId())
                        .objectAttributes(ObjectAttributes.OBJECT_PARTS)
                        .maxParts(MAX_PARTS));
        List<String> ranges = new ArrayList<>();
        long start = 0;
        for (ObjectPart part : attributes.objectParts().parts()) {
            long end = start + part.size();
            ranges.add("bytes=" + start + "-" + (end - 1));
            start = end;
        }

        if (start != version.size() || ranges.isEmpty()) {
            throw new IOException("the sizes of its parts are unknown, because their numbers have gaps and it is"
                    + " encrypted or compressed. Upload it to MinIO again");
        }
        return ranges;
    }

    /** @param ranges those of the parts, which are then copied without checksums; empty to read them by number */
    private void copyParts(ListedVersion version, List<String> ranges) throws IOException {
        Map<String, String> source = S3Store.find(() -> head(from, version))
                .filter(head -> version.hasTag(head.getOrDefault("etag", "")))
                .orElseThrow(() -> new ChangedException(version));
        var replica = replica(version, headersOfCopy(version, source));
        if (ranges.isEmpty()) {
            checksum(source, true).forEach(replica::putHeader);
        }
        String upload = to.client()
                .createMultipartUpload(
                        create -> create.bucket(bucket).key(version.key()).overrideConfiguration(replica.build()))
                .uploadId();
        try {
            List<CompletedPart> parts = new ArrayList<>();
            for (int count = 1; parts.size() < count; ) {
                int number = parts.size() + 1;
                var part = open(
                        version,
                        ranges.isEmpty() ? get -> get.partNumber(number) : get -> get.range(ranges.get(number - 1)));
                count = ranges.isEmpty()
                        ? Objects.requireNonNullElse(part.response().partsCount(), 1)
                        : ranges.size();
                parts.add(copyPart(version, upload, number, part));
            }
            var completed = to.client()
                    .completeMultipartUpload(complete -> complete.bucket(bucket)
                            .key(version.key())
                            .uploadId(upload)
                            .multipartUpload(all -> all.parts(parts))
                            .overrideConfiguration(original(version, Map.of()).build()));
            requireSameTag(version, source, completed.eTag());
        } catch (IOException | RuntimeException e) {
            abort(version, upload, e);
            throw e;
        }
    }

    private CompletedPart copyPart(
            ListedVersion version, String upload, int number, ResponseInputStream<GetObjectResponse> content)
            throws IOException {
        try {
            GetObjectResponse part = content.response();
            var original =
                    original(version, checksum(headers(part), false)).apiCallTimeout(timeout(part.contentLength()));
            var stored = to.uploads()
                    .uploadPart(
                            put -> put.bucket(bucket)
                                    .key(version.key())
                                    .uploadId(upload)
                                    .partNumber(number)
                                    .overrideConfiguration(original.build()),
                            body(content));
            content.close();
            return CompletedPart.builder()
                    .partNumber(number)
                    .eTag(stored.eTag())
                    .checksumCRC32(part.checksumCRC32())
                    .checksumCRC32C(part.checksumCRC32C())
                    .checksumCRC64NVME(part.checksumCRC64NVME())
                    .checksumSHA1(part.checksumSHA1())
                    .checksumSHA256(part.checksumSHA256())
                    .build();
        } finally {
            content.abort();
        }
    }

    private void abort(ListedVersion version, String upload, Exception cause) {
        try {
            to.client()
                    .abortMultipartUpload(
                            abort -> abort.bucket(bucket).key(version.key()).uploadId(upload));
        } catch (CommandFailure e) {
            cause.addSuppressed(e);
        }
    }

    /** Returns whether a copy that exists already has the content of the version. */
    boolean hasSameContent(ListedVersion version, ListedVersion copy) {
        return copy.deleteMarker() == version.deleteMarker()
                && copy.size() == version.size()
                && (copy.etag().equals(version.etag()) || hasNamedKey(head(from, version)));
    }

    private static void requireSameTag(ListedVersion version, Map<String, String> source, String stored)
            throws IOException {
        String tag = stored.replace("\"", "");
        if (!tag.equals(version.etag()) && !hasNamedKey(source)) {
            throw new IOException("the copy has the entity tag " + tag + " instead of " + version.etag());
        }
    }

    /** The entity tag of an object that is encrypted with a named key does not follow from its content. */
    private static boolean hasNamedKey(Map<String, String> source) {
        return "aws:kms".equals(source.get(ENCRYPTION));
    }

    private static Map<String, String> checksum(Map<String, String> source, boolean isUpload) {
        Map<String, String> checksum = new TreeMap<>();
        source.forEach((name, value) -> {
            if (name.startsWith(CHECKSUM)) {
                checksum.put(name, value);
                // MinIO needs the algorithm as well when an upload in parts is created.
                if (isUpload && !name.equals(CHECKSUM + "type")) {
                    checksum.put(
                            CHECKSUM + "algorithm",
                            name.substring(CHECKSUM.length()).toUpperCase(Locale.ROOT));
                }
            }
        });
        return checksum;
    }

    private Map<String, String> headersOfCopy(ListedVersion version, Map<String, String> source) {
        Map<String, String> headers = new TreeMap<>();
        source.forEach((name, value) -> {
            if (METADATA.contains(name) || name.startsWith("x-amz-meta-")) {
                headers.put(name, value);
            }
        });
        // MinIO cannot encrypt without a key server.
        if (mode != Mode.BACK && source.containsKey(ENCRYPTION)) {
            headers.put(ENCRYPTION, source.get(ENCRYPTION));
        }
        MutableVersionAttributes settings = version.settings();
        headers.putAll((settings == null ? settings(from, version) : settings).toHeaders());
        if (objectLock) {
            // Otherwise the copy would get the default retention of the bucket.
            headers.put(ReplicaHeaders.RETENTION_CHANGED, version.modified().toString());
        }
        return headers;
    }

    /** Returns the tags and the object lock of a version. */
    private MutableVersionAttributes settings(S3Store store, ListedVersion version) {
        Map<String, String> head = head(store, version);
        Map<String, String> tags = new TreeMap<>();
        if (head.containsKey("x-amz-tagging-count")) {
            store.client()
                    .getObjectTagging(
                            get -> get.bucket(bucket).key(version.key()).versionId(version.hyphenatedId()))
                    .tagSet()
                    .forEach(tag -> tags.put(tag.key(), tag.value()));
        }
        return MutableVersionAttributes.of(head, tags);
    }

    /** Gives the copy the present settings of its original. Returns whether they were different. */
    boolean changeSettings(ListedVersion version, ListedVersion copy) throws IOException {
        MutableVersionAttributes listed = version.settings();
        MutableVersionAttributes wanted = listed == null ? settings(from, version) : listed;
        MutableVersionAttributes present = settings(to, version);
        // MinIO can change the metadata of a version. Its listings also contain entries that reads do not return.
        if (!wanted.metadata().equals(present.metadata())
                && !settings(from, version).metadata().equals(present.metadata())) {
            replace(copy, version.withModified(copy.modified()));
            return true;
        }
        boolean changed = false;
        if (!wanted.tags().equals(present.tags())) {
            List<Tag> tags = new ArrayList<>();
            wanted.tags()
                    .forEach((key, value) ->
                            tags.add(Tag.builder().key(key).value(value).build()));
            to.client()
                    .putObjectTagging(put -> put.bucket(bucket)
                            .key(version.key())
                            .versionId(version.hyphenatedId())
                            .tagging(tagging -> tagging.tagSet(tags)));
            changed = true;
        }
        if (wanted.legalHold() != present.legalHold()) {
            to.client()
                    .putObjectLegalHold(put -> put.bucket(bucket)
                            .key(version.key())
                            .versionId(version.hyphenatedId())
                            .legalHold(hold -> hold.status(wanted.legalHold() ? "ON" : "OFF")));
            changed = true;
        }
        if (!wanted.hasSameRetention(present)) {
            to.client()
                    .putObjectRetention(put -> put.bucket(bucket)
                            .key(version.key())
                            .versionId(version.hyphenatedId())
                            .bypassGovernanceRetention(true)
                            .retention(
                                    lock -> lock.mode(wanted.retentionMode()).retainUntilDate(wanted.retainUntil())));
            changed = true;
        }
        return changed;
    }

    /** Returns the current version of a key that the source does not list. Its time is not exact. */
    Optional<ListedVersion> currentVersion(String key) {
        try {
            var head =
                    from.client().headObject(request -> request.bucket(bucket).key(key));
            String id = Objects.requireNonNullElse(head.versionId(), "null").replace("-", "");
            return Optional.of(new ListedVersion(
                    key, id, false, head.lastModified(), head.eTag().replace("\"", ""), head.contentLength(), null));
        } catch (RefusedException e) {
            if (e.status() != HttpStatusCode.NOT_FOUND) {
                throw e;
            }
            Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
            String id = e.header("x-amz-version-id").orElse("null").replace("-", "");
            return e.header("x-amz-delete-marker")
                    .filter("true"::equals)
                    .map(_ -> new ListedVersion(key, id, true, now, "", 0, null));
        }
    }

    List<ListedVersion> copiesOf(String key) throws IOException {
        return VersionListing.of(to, bucket, key);
    }

    boolean isMissingInSource(ListedVersion version) {
        try {
            return S3Store.find(() -> head(from, version)).isEmpty();
        } catch (RefusedException e) {
            // This is the response for a delete marker that exists.
            if (e.status() == HttpStatusCode.METHOD_NOT_ALLOWED) {
                return false;
            }
            throw e;
        }
    }

    void replace(ListedVersion copy, ListedVersion version) throws IOException {
        delete(copy);
        copy(version);
    }

    /** Deletes a copy. What applications have written to Anvil is only deleted with {@link Mode#AGAIN}. */
    void delete(ListedVersion copy) throws IOException {
        if (mode != Mode.AGAIN && isWrittenToAnvil(copy)) {
            throw new IOException("it was written to Anvil and is kept. To delete it, use --again");
        }
        try {
            to.client()
                    .deleteObject(delete -> delete.bucket(bucket)
                            .key(copy.key())
                            .versionId(copy.hyphenatedId())
                            .bypassGovernanceRetention(true));
        } catch (CommandFailure e) {
            throw new IOException("the outdated copy in Anvil cannot be deleted: " + e.getMessage(), e);
        }
    }

    private boolean isWrittenToAnvil(ListedVersion copy) {
        return copy.deleteMarker() ? copy.hasIdOfAnvil() : !head(to, copy).containsKey("x-amz-replication-status");
    }
}
