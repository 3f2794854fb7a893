package dev.anvil.cli.minio;

import dev.anvil.cli.minio.MinioImport.Mode;
import dev.anvil.cli.minio.S3StoreClient.Response;
import dev.anvil.client.XmlResponseElement;
import dev.anvil.s3.xml.XmlText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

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

    private static final String REPLICA = "x-minio-source-replication-request";
    private static final String MODIFIED = "x-minio-source-mtime";

    /** Anvil then stores the version even if it was deleted there. */
    private static final Map<String, String> RESTORE = Map.of("x-amz-anvil-restores", "true");

    private static final String STATUS = "x-amz-replication-status";
    private static final String ENCRYPTION = "x-amz-server-side-encryption";
    private static final int MAX_PARTS = 10_000;
    private static final String CHECKSUM = "x-amz-checksum-";
    private static final Map<String, String> WITH_CHECKSUMS = Map.of(CHECKSUM + "mode", "ENABLED");
    private static final List<String> METADATA = List.of(
            "content-type",
            "cache-control",
            "content-disposition",
            "content-encoding",
            "content-language",
            "expires",
            "x-amz-storage-class",
            "x-amz-website-redirect-location");

    private final S3StoreClient from;
    private final S3StoreClient to;
    private final String bucket;
    private final boolean objectLock;
    private final Mode mode;
    private final InstantSource clock = InstantSource.system();

    /** @param objectLock whether the bucket has object lock */
    ObjectVersionTransfer(S3StoreClient from, S3StoreClient to, String bucket, boolean objectLock, Mode mode) {
        this.from = from;
        this.to = to;
        this.bucket = bucket;
        this.objectLock = objectLock;
        this.mode = mode;
    }

    void copy(ListedVersion version) throws IOException, InterruptedException {
        if (version.deleteMarker()) {
            to.send(S3StoreRequest.of("DELETE", bucket, version)
                    .with(original(version))
                    .with(RESTORE)
                    .with(Map.of("x-minio-source-deletemarker", "true")));
        } else if (version.isMultipart()) {
            try {
                copyParts(version, List.of());
            } catch (S3StoreRequestException e) {
                if (!e.isMissingPart()) {
                    throw e;
                }
                copyParts(version, rangesOfParts(version));
            }
        } else {
            copyWhole(version);
        }
    }

    private static Map<String, String> original(ListedVersion version) {
        return Map.of(REPLICA, "true", MODIFIED, version.modified().toString(), STATUS, "REPLICA");
    }

    private void copyWhole(ListedVersion version) throws IOException, InterruptedException {
        Response<InputStream> source = open(version, S3StoreRequest.of("GET", bucket, version));
        try (InputStream content = source.body()) {
            Response<String> stored = to.upload(
                    S3StoreRequest.of("PUT", bucket, version)
                            .with(headers(version, source))
                            .with(checksum(source, false)),
                    content,
                    version.size());
            requireSameTag(version, source, stored.header("etag"));
        }
    }

    private Response<InputStream> open(ListedVersion version, S3StoreRequest request)
            throws IOException, InterruptedException {
        try {
            Response<InputStream> source = from.open(request.with(WITH_CHECKSUMS));
            if (!source.header("etag").replace("\"", "").equals(version.etag())) {
                source.body().close();
                throw new ChangedException(version);
            }
            return source;
        } catch (S3StoreRequestException e) {
            if (e.isNotFound()) {
                throw new ChangedException(version);
            }
            throw e;
        }
    }

    /** If the numbers of the parts have gaps, MinIO does not return the parts by their numbers. */
    private List<String> rangesOfParts(ListedVersion version) throws IOException, InterruptedException {
        String attributes = from.send(S3StoreRequest.of("GET", bucket, version)
                        .with("attributes", "")
                        .with(Map.of(
                                "x-amz-object-attributes",
                                "ObjectParts",
                                "x-amz-max-parts",
                                String.valueOf(MAX_PARTS))))
                .body();
        List<String> ranges = new ArrayList<>();
        long start = 0;
        for (XmlResponseElement size :
                XmlResponseElement.parse(attributes).findAll("Size").toList()) {
            long end = start + Long.parseLong(size.text());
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
    private void copyParts(ListedVersion version, List<String> ranges) throws IOException, InterruptedException {
        S3StoreRequest source = S3StoreRequest.of("GET", bucket, version);
        Response<InputStream> head = open(version, S3StoreRequest.of("HEAD", bucket, version));
        head.body().close();
        String upload = XmlResponseElement.parse(to.send(S3StoreRequest.of("POST", bucket, version)
                                .with("uploads", "")
                                .with(headers(version, head))
                                .with(ranges.isEmpty() ? checksum(head, true) : Map.of()))
                        .body())
                .findAll("UploadId")
                .map(XmlResponseElement::text)
                .findFirst()
                .orElseThrow(() -> new IOException(to + " has sent no upload id"));
        S3StoreRequest target = S3StoreRequest.of("", bucket, version.key()).with("uploadId", upload);
        try {
            StringBuilder parts = new StringBuilder("<CompleteMultipartUpload>");
            int count = 1;
            for (int number = 1; number <= count; number++) {
                Response<InputStream> part;
                if (ranges.isEmpty()) {
                    part = open(version, source.with("partNumber", String.valueOf(number)));
                    count = Integer.parseInt(part.headers().getOrDefault("x-amz-mp-parts-count", "1"));
                } else {
                    part = open(version, source.with(Map.of("range", ranges.get(number - 1))));
                    count = ranges.size();
                }
                try (InputStream content = part.body()) {
                    Response<String> stored = to.upload(
                            target.as("PUT")
                                    .with("partNumber", String.valueOf(number))
                                    .with(Map.of(REPLICA, "true"))
                                    .with(checksum(part, false)),
                            content,
                            Long.parseLong(part.header("content-length")));
                    parts.append("<Part><PartNumber>")
                            .append(number)
                            .append("</PartNumber><ETag>")
                            .append(stored.header("etag").replace("\"", ""))
                            .append("</ETag>")
                            .append(checksumElement(part))
                            .append("</Part>");
                }
            }
            String completed = to.send(
                            target.as("POST").with(original(version)),
                            parts.append("</CompleteMultipartUpload>").toString())
                    .body();
            requireSameTag(version, head, XmlResponseElement.parse(completed).text("ETag"));
        } catch (IOException | InterruptedException | RuntimeException e) {
            abort(target.as("DELETE"), e);
            throw e;
        }
    }

    private void abort(S3StoreRequest request, Exception cause) throws InterruptedException {
        try {
            to.send(request);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Returns whether a copy that exists already has the content of the version. */
    boolean hasSameContent(ListedVersion version, ListedVersion copy) throws IOException, InterruptedException {
        return copy.deleteMarker() == version.deleteMarker()
                && copy.size() == version.size()
                && (copy.etag().equals(version.etag())
                        || hasNamedKey(from.send(S3StoreRequest.of("HEAD", bucket, version))));
    }

    private static void requireSameTag(ListedVersion version, Response<?> source, String stored) throws IOException {
        String tag = stored.replace("\"", "");
        if (!tag.equals(version.etag()) && !hasNamedKey(source)) {
            throw new IOException("the copy has the entity tag " + tag + " instead of " + version.etag());
        }
    }

    /** The entity tag of an object that is encrypted with a named key does not follow from its content. */
    private static boolean hasNamedKey(Response<?> source) {
        return source.header(ENCRYPTION).equals("aws:kms");
    }

    private static Map<String, String> checksum(Response<?> source, boolean isUpload) {
        Map<String, String> checksum = new TreeMap<>();
        source.headers().forEach((name, value) -> {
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

    /** Returns an element such as {@code <ChecksumCRC32>}, or nothing. */
    private static String checksumElement(Response<?> part) {
        return checksum(part, false).entrySet().stream()
                .filter(checksum -> !checksum.getKey().equals(CHECKSUM + "type"))
                .map(checksum -> {
                    String element = "Checksum"
                            + checksum.getKey().substring(CHECKSUM.length()).toUpperCase(Locale.ROOT);
                    return "<" + element + ">" + checksum.getValue() + "</" + element + ">";
                })
                .collect(Collectors.joining());
    }

    private Map<String, String> headers(ListedVersion version, Response<?> source)
            throws IOException, InterruptedException {
        Map<String, String> headers = new TreeMap<>(original(version));
        headers.putAll(RESTORE);
        source.headers().forEach((name, value) -> {
            if (METADATA.contains(name) || name.startsWith("x-amz-meta-")) {
                headers.put(name, value);
            }
        });
        // MinIO cannot encrypt without a key server.
        if (mode != Mode.BACK && !source.header(ENCRYPTION).isEmpty()) {
            headers.put(ENCRYPTION, source.header(ENCRYPTION));
        }
        MutableVersionAttributes settings = version.settings();
        headers.putAll((settings == null ? settings(from, version) : settings).toHeaders());
        if (objectLock) {
            // Otherwise the copy would get the default retention of the bucket.
            headers.put(
                    "x-minio-source-replication-retention-timestamp",
                    version.modified().toString());
        }
        return encoded(headers);
    }

    /** HTTP clients do not send other characters than those of ASCII correctly. Anvil decodes the named headers. */
    private static Map<String, String> encoded(Map<String, String> headers) {
        TreeSet<String> names = new TreeSet<>();
        headers.replaceAll((name, value) -> {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            if (bytes.length == value.length()) {
                return value;
            }
            names.add(name);
            return "=?UTF-8?B?" + Base64.getEncoder().encodeToString(bytes) + "?=";
        });
        if (!names.isEmpty()) {
            headers.put("x-amz-anvil-encoded-headers", String.join(",", names));
        }
        return headers;
    }

    /** Returns the tags and the object lock of a version. */
    MutableVersionAttributes settings(S3StoreClient store, ListedVersion version)
            throws IOException, InterruptedException {
        Response<String> head = store.send(S3StoreRequest.of("HEAD", bucket, version));
        return MutableVersionAttributes.of(
                head.headers(),
                head.header("x-amz-tagging-count").isEmpty()
                        ? Map.of()
                        : tags(store.send(S3StoreRequest.of("GET", bucket, version)
                                        .with("tagging", ""))
                                .body()));
    }

    private static Map<String, String> tags(String document) throws IOException {
        Map<String, String> tags = new TreeMap<>();
        XmlResponseElement.parse(document).findAll("Tag").forEach(tag -> tags.put(tag.text("Key"), tag.text("Value")));
        return tags;
    }

    /** Gives the copy the present settings of its original. Returns whether they were different. */
    boolean changeSettings(ListedVersion version, ListedVersion copy) throws IOException, InterruptedException {
        MutableVersionAttributes listed = version.settings();
        MutableVersionAttributes wanted = listed == null ? settings(from, version) : listed;
        MutableVersionAttributes present = settings(to, version);
        // MinIO can change the metadata of a version. Its listings also contain entries that reads do not return.
        if (!wanted.metadata().equals(present.metadata())
                && !settings(from, version).metadata().equals(present.metadata())) {
            replace(copy, version.withModified(copy.modified()));
            return true;
        }
        S3StoreRequest put = S3StoreRequest.of("PUT", bucket, version);
        boolean changed = false;
        if (!wanted.tags().equals(present.tags())) {
            to.send(put.with("tagging", ""), taggingDocument(wanted.tags()));
            changed = true;
        }
        if (wanted.legalHold() != present.legalHold()) {
            to.send(
                    put.with("legal-hold", ""),
                    "<LegalHold><Status>" + (wanted.legalHold() ? "ON" : "OFF") + "</Status></LegalHold>");
            changed = true;
        }
        if (!wanted.hasSameRetention(present)) {
            to.send(
                    put.with("retention", "").with(Map.of("x-amz-bypass-governance-retention", "true")),
                    wanted.retentionDocument());
            changed = true;
        }
        return changed;
    }

    private static String taggingDocument(Map<String, String> tags) {
        return tags.entrySet().stream()
                .map(tag -> "<Tag><Key>" + XmlText.escape(tag.getKey()) + "</Key><Value>"
                        + XmlText.escape(tag.getValue()) + "</Value></Tag>")
                .collect(Collectors.joining("", "<Tagging><TagSet>", "</TagSet></Tagging>"));
    }

    /** Returns the current version of a key that the source does not list. Its time is not exact. */
    Optional<ListedVersion> currentVersion(String key) throws IOException, InterruptedException {
        try {
            Response<String> head = from.send(S3StoreRequest.of("HEAD", bucket, key));
            return Optional.of(new ListedVersion(
                    key,
                    head.headers().getOrDefault("x-amz-version-id", "null").replace("-", ""),
                    false,
                    ZonedDateTime.parse(head.header("last-modified"), DateTimeFormatter.RFC_1123_DATE_TIME)
                            .toInstant(),
                    head.header("etag").replace("\"", ""),
                    Long.parseLong(head.header("content-length")),
                    null));
        } catch (S3StoreRequestException e) {
            if (!e.isNotFound()) {
                throw e;
            }
            Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
            return e.deleteMarker().map(id -> new ListedVersion(key, id.replace("-", ""), true, now, "", 0, null));
        }
    }

    List<ListedVersion> copiesOf(String key) throws IOException, InterruptedException {
        return VersionListing.of(to, bucket, key);
    }

    boolean isMissingInSource(ListedVersion version) throws IOException, InterruptedException {
        try {
            from.send(S3StoreRequest.of("HEAD", bucket, version));
            return false;
        } catch (S3StoreRequestException e) {
            if (e.isNotFound() || e.isDeleteMarker()) {
                return e.isNotFound();
            }
            throw e;
        }
    }

    void replace(ListedVersion copy, ListedVersion version) throws IOException, InterruptedException {
        delete(copy);
        copy(version);
    }

    /** Deletes a copy. What applications have written to Anvil is only deleted with {@link Mode#AGAIN}. */
    void delete(ListedVersion copy) throws IOException, InterruptedException {
        if (mode != Mode.AGAIN && isWrittenToAnvil(copy)) {
            throw new IOException("it was written to Anvil and is kept. To delete it, use --again");
        }
        try {
            to.send(S3StoreRequest.of("DELETE", bucket, copy)
                    .with(Map.of("x-amz-bypass-governance-retention", "true")));
        } catch (IOException e) {
            throw new IOException("the outdated copy in Anvil cannot be deleted: " + e.getMessage(), e);
        }
    }

    private boolean isWrittenToAnvil(ListedVersion copy) throws IOException, InterruptedException {
        return copy.deleteMarker()
                ? copy.hasIdOfAnvil()
                : to.send(S3StoreRequest.of("HEAD", bucket, copy))
                        .header(STATUS)
                        .isEmpty();
    }
}
