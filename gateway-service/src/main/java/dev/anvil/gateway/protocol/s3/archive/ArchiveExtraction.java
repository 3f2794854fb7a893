package dev.anvil.gateway.protocol.s3.archive;

import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.body.BodyDigests;
import dev.anvil.gateway.operation.body.BodyStream;
import dev.anvil.gateway.operation.body.FormUploadBody;
import dev.anvil.gateway.operation.object.NewContent;
import dev.anvil.gateway.operation.object.NewObject;
import dev.anvil.gateway.operation.object.ObjectPut;
import dev.anvil.gateway.protocol.s3.CriticalHeaders;
import dev.anvil.gateway.protocol.s3.RequestTarget;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.acl.RequestedAclResolver;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.ObjectMetadataHeaders;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.CpuTimeSlicer;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.RequestHeaders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.springframework.http.MediaTypeFactory;
import org.springframework.stereotype.Component;

/**
 * Serves PutObject with MinIO's header for the extraction of a tar archive. The files are stored in a staging bucket,
 * and become visible together after the digests of the whole body are verified.
 */
@Component
public final class ArchiveExtraction {
    private static final String EXTRACT = "x-amz-meta-snowball-auto-extract";
    private static final String OPTIONS = "x-amz-meta-minio-snowball-";
    private static final String METADATA_RECORD = "minio.metadata.";

    /** The headers that a file can have in the archive. None of them needs a permission of its own. */
    private static final Pattern HEADER_OF_FILE =
            Pattern.compile("cache-control|expires|content-(type|encoding|language|disposition)|x-amz-meta-[\\w.-]+");

    /**
     * Small files are stored concurrently, so that they share commits. Also when encrypted, they are small blobs, which
     * have no buffers for stripes. So together they need less memory than a large upload.
     */
    private static final int MAX_SMALL_BYTES = 60 << 10;

    private static final int MAX_CONCURRENT = 8;

    private final ObjectPut puts;
    private final RequestedAclResolver acls;
    private final S3RequestAuthorizer authorizer;

    ArchiveExtraction(ObjectPut puts, RequestedAclResolver acls, S3RequestAuthorizer authorizer) {
        this.puts = puts;
        this.acls = acls;
        this.authorizer = authorizer;
    }

    /** The replica of an object with this metadata is an ordinary object. */
    public static boolean isRequested(RequestHeaders headers) {
        return "true".equalsIgnoreCase(headers.get(EXTRACT)) && !ReplicaHeaders.areIn(headers);
    }

    public S3Response extract(S3Request.OfObject request) throws IOException {
        S3RequestContext context = request.context();
        requireSupported(request);
        NewObject example = newObject(request, context.headers());
        Set<Checksum.Algorithm> checksums = NewContent.of(context.body()).storedChecksums();
        CriticalHeaders.requireRead(context);
        ObjectPut.Batch batch = puts.beginBatch(example);
        BodyDigests digests;
        try {
            BodyStream body = context.body().open(checksums);
            storeFiles(request, body, batch);
            digests = body.digests();
        } catch (IOException | RuntimeException e) {
            batch.discard(e);
            throw e;
        }
        batch.publish(context.caller());
        // SDKs compare these values with those of the body that they have sent.
        return ChecksumCodec.addTo(
                S3Response.ok().header("ETag", digests.md5().quoted()),
                checksums.stream()
                        .flatMap(algorithm -> digests.checksum(algorithm).stream())
                        .map(StoredChecksum::ofFullObject)
                        .toList());
    }

    /** Checks the headers before the body is read. */
    private static void requireSupported(S3Request.OfObject request) {
        S3RequestContext context = request.context();
        // A presigned URL or a form permits one key, and its holder chooses the body.
        if (context.caller() instanceof Caller.Anonymous
                || context.isPresigned()
                || context.body() instanceof FormUploadBody) {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED,
                    "Archives are only extracted by PutObject with the header Authorization.");
        }
        if (!context.headers().withPrefix("x-amz-object-lock-").isEmpty()) {
            throw new S3ErrorException(
                    S3ErrorCode.NOT_IMPLEMENTED,
                    "The files of an archive can only get the default retention of the bucket.");
        }
    }

    private void storeFiles(S3Request.OfObject request, InputStream body, ObjectPut.Batch batch) throws IOException {
        S3RequestContext context = request.context();
        String folder = context.header(OPTIONS + "prefix").orElse("").replaceFirst("^/", "");
        String prefix = folder.isEmpty() || folder.endsWith("/") ? folder : folder + "/";
        // The omitted headers describe the archive, not its files.
        RequestHeaders shared =
                context.headers().withoutPrefix(EXTRACT).withoutPrefix(OPTIONS).withoutPrefix("content-");
        SequencedMap<ObjectKey, Future<?>> running = new LinkedHashMap<>();
        CpuTimeSlicer slice = new CpuTimeSlicer();
        try (ArchiveReader archive = new ArchiveReader(body);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Optional<ArchiveReader.File> next = archive.next(); next.isPresent(); next = archive.next()) {
                slice.pauseIfOver();
                ArchiveReader.File file = next.get();
                ObjectKey key = keyOf(request.bucket(), prefix + file.name());
                // The headers of the request can need further permissions for each key.
                S3Request.OfObject put = new S3Request.OfObject(context, request.bucket(), key);
                authorizer.authorize(put);
                ObjectPut.Admitted object = puts.admit(
                        authorizer.requester(put),
                        newObject(put, shared.with(headersOf(file))),
                        OptionalLong.of(file.size()));
                // The last of several files with the same name must be stored last.
                boolean alone = file.size() > MAX_SMALL_BYTES || running.containsKey(key);
                awaitAllBut(alone ? 0 : MAX_CONCURRENT - 1, running);
                if (alone) {
                    batch.add(object, NewContent.of(file.content(), file.size()));
                } else {
                    NewContent content = NewContent.of(
                            new ByteArrayInputStream(file.content().readAllBytes()), file.size());
                    running.put(key, threads.submit(() -> batch.add(object, content)));
                }
            }
            awaitAllBut(0, running);
        }
    }

    private static ObjectKey keyOf(Bucket bucket, String name) {
        return ((RequestTarget.OfObject) RequestTarget.of(bucket.name().value(), name)).key();
    }

    private NewObject newObject(S3Request.OfObject request, RequestHeaders metadata) {
        S3RequestContext context = request.context();
        return new NewObject(
                request.bucket(),
                request.key(),
                ObjectMetadataHeaders.of(metadata).withAcl(acls.ofNewObject(context, request.bucket())),
                EncryptionHeaders.ofNewObject(context.headers()),
                WritePreconditions.NONE,
                null);
    }

    private static Map<String, String> headersOf(ArchiveReader.File file) {
        Map<String, String> headers = new HashMap<>();
        MediaTypeFactory.getMediaType(file.name()).ifPresent(type -> headers.put("content-type", type.toString()));
        file.records().forEach((record, value) -> {
            String name = record.toLowerCase(Locale.ROOT);
            if (!name.startsWith("minio.")) {
                return;
            }
            String header = name.startsWith(METADATA_RECORD) ? name.substring(METADATA_RECORD.length()) : "";
            if (!HEADER_OF_FILE.matcher(header).matches() || value.chars().anyMatch(c -> c < ' ' || c > '~')) {
                throw new S3ErrorException(
                        S3ErrorCode.NOT_IMPLEMENTED,
                        "The record '" + record + "' of '" + file.name() + "' is not supported. Nothing was changed.");
            }
            headers.put(header, value);
        });
        return headers;
    }

    private static void awaitAllBut(int remaining, SequencedMap<ObjectKey, Future<?>> running) throws IOException {
        try {
            while (running.size() > remaining) {
                running.pollFirstEntry().getValue().get();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the files of an archive were stored");
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case null, default -> throw new IllegalStateException("a file of an archive was not stored", e);
            }
        }
    }
}
