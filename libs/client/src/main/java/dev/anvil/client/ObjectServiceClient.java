package dev.anvil.client;

import com.google.protobuf.ByteString;
import dev.anvil.api.v1.AbortUploadRequest;
import dev.anvil.api.v1.BeginUploadRequest;
import dev.anvil.api.v1.CompleteUploadRequest;
import dev.anvil.api.v1.CopyObjectRequest;
import dev.anvil.api.v1.DeleteObjectRequest;
import dev.anvil.api.v1.GetObjectRequest;
import dev.anvil.api.v1.GetObjectResponse;
import dev.anvil.api.v1.HeadObjectRequest;
import dev.anvil.api.v1.ListObjectVersionsRequest;
import dev.anvil.api.v1.ListObjectVersionsResponse;
import dev.anvil.api.v1.ListObjectsRequest;
import dev.anvil.api.v1.ListObjectsResponse;
import dev.anvil.api.v1.ListPartsRequest;
import dev.anvil.api.v1.ListPartsResponse;
import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.ObjectServiceGrpc.ObjectServiceBlockingStub;
import dev.anvil.api.v1.ObjectServiceGrpc.ObjectServiceBlockingV2Stub;
import dev.anvil.api.v1.ObjectSummary;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.api.v1.Range;
import dev.anvil.api.v1.UploadedPart;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/**
 * Calls for objects. Data is transferred in chunks, with flow control. An empty version id means the current version.
 */
public final class ObjectServiceClient {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int PAGE_SIZE = 1_000;
    private static final Duration MIN_COPY_TIME = Duration.ofMinutes(5);
    private static final long SLOW_COPY_BYTES_PER_SECOND = 1 << 20;

    private final ObjectServiceBlockingStub stub;
    private final ObjectServiceBlockingV2Stub streamingStub;

    ObjectServiceClient(ObjectServiceBlockingStub stub, ObjectServiceBlockingV2Stub streamingStub) {
        this.stub = stub;
        this.streamingStub = streamingStub;
    }

    /** Returns the entity tag. If the length is given, the server rejects a truncated body. */
    public String put(
            String bucket, String key, InputStream body, OptionalLong length, String contentType, LongConsumer progress)
            throws IOException, InterruptedException {
        ObjectMetadata.Builder metadata = ObjectMetadata.newBuilder()
                .setBucketName(bucket)
                .setObjectKey(key)
                .setContentType(contentType);
        length.ifPresent(metadata::setContentLength);
        return send(metadata, body, progress);
    }

    public String beginUpload(String bucket, String key, String contentType) {
        return stub.beginUpload(BeginUploadRequest.newBuilder()
                        .setBucketName(bucket)
                        .setObjectKey(key)
                        .setContentType(contentType)
                        .build())
                .getUploadId();
    }

    /** Returns the part with its entity tag. */
    public UploadedPart putPart(
            String bucket,
            String key,
            String uploadId,
            int number,
            InputStream body,
            long length,
            LongConsumer progress)
            throws IOException, InterruptedException {
        String etag = send(
                ObjectMetadata.newBuilder()
                        .setBucketName(bucket)
                        .setObjectKey(key)
                        .setUploadId(uploadId)
                        .setPartNumber(number)
                        .setContentLength(length),
                body,
                progress);
        return UploadedPart.newBuilder()
                .setPartNumber(number)
                .setSize(length)
                .setEtag(etag)
                .build();
    }

    /** Returns the parts of an upload by number. */
    public Map<Integer, UploadedPart> parts(String bucket, String key, String uploadId) {
        Map<Integer, UploadedPart> parts = new HashMap<>();
        ListPartsResponse page;
        int after = 0;
        do {
            page = stub.listParts(ListPartsRequest.newBuilder()
                    .setBucketName(bucket)
                    .setObjectKey(key)
                    .setUploadId(uploadId)
                    .setAfterPartNumber(after)
                    .build());
            for (UploadedPart part : page.getPartsList()) {
                after = part.getPartNumber();
                parts.put(after, part);
            }
        } while (page.getMore() && page.getPartsCount() > 0);
        return parts;
    }

    public String completeUpload(String bucket, String key, String uploadId, List<UploadedPart> parts) {
        return stub.completeUpload(CompleteUploadRequest.newBuilder()
                        .setBucketName(bucket)
                        .setObjectKey(key)
                        .setUploadId(uploadId)
                        .addAllParts(parts)
                        .build())
                .getEtag();
    }

    /**
     * Copies an object or a part on the server, and returns its entity tag.
     *
     * @param bytes how much the server may have to write, which determines the deadline
     */
    public String copy(CopyObjectRequest request, long bytes) {
        return stub.withDeadlineAfter(MIN_COPY_TIME.plusSeconds(bytes / SLOW_COPY_BYTES_PER_SECOND))
                .copyObject(request)
                .getEtag();
    }

    /** Begins an upload for the parts of this copy, with the metadata and tags of its source. */
    public String beginCopy(CopyObjectRequest copy) {
        BeginUploadRequest.Builder request = BeginUploadRequest.newBuilder()
                .setBucketName(copy.getBucketName())
                .setObjectKey(copy.getObjectKey())
                .setSourceBucket(copy.getSourceBucket())
                .setSourceKey(copy.getSourceKey());
        if (copy.hasSourceVersionId()) {
            request.setSourceVersionId(copy.getSourceVersionId());
        }
        if (copy.hasSourceIfMatch()) {
            request.setSourceIfMatch(copy.getSourceIfMatch());
        }
        return stub.beginUpload(request.build()).getUploadId();
    }

    public void abortUpload(String bucket, String key, String uploadId) {
        var _ = stub.abortUpload(AbortUploadRequest.newBuilder()
                .setBucketName(bucket)
                .setObjectKey(key)
                .setUploadId(uploadId)
                .build());
    }

    private String send(ObjectMetadata.Builder metadata, InputStream body, LongConsumer progress)
            throws IOException, InterruptedException {
        BlockingClientCall<PutObjectRequest, PutObjectResponse> call = streamingStub.putObject();
        try {
            boolean open = call.write(
                    PutObjectRequest.newBuilder().setMetadata(metadata).build());
            for (byte[] chunk = body.readNBytes(CHUNK_BYTES);
                    open && chunk.length > 0;
                    chunk = body.readNBytes(CHUNK_BYTES)) {
                open = call.write(PutObjectRequest.newBuilder()
                        .setChunk(ByteString.copyFrom(chunk))
                        .build());
                progress.accept(chunk.length);
            }
            call.halfClose();
            PutObjectResponse response = call.read();
            if (response == null) {
                throw Status.INTERNAL
                        .withDescription("the server ended the upload without a response")
                        .asRuntimeException();
            }
            return response.getEtag();
        } catch (StatusException e) {
            throw e.getStatus().asRuntimeException(e.getTrailers());
        } catch (IOException | RuntimeException e) {
            // Cancels the call, because a stream that ends normally would be committed as a shorter object.
            call.cancel("the upload data could not be read completely", e);
            throw e;
        }
    }

    /** Downloads from an offset on, to resume an interrupted download. */
    public ObjectInfo get(
            String bucket, String key, String versionId, long offset, OutputStream target, LongConsumer progress)
            throws IOException, InterruptedException {
        return get(bucket, key, versionId, "", offset, target, progress);
    }

    /** Writes nothing, and only returns the entry, if {@code etag} is neither empty nor that of the object. */
    public ObjectInfo get(
            String bucket,
            String key,
            String versionId,
            String etag,
            long offset,
            OutputStream target,
            LongConsumer progress)
            throws IOException, InterruptedException {
        GetObjectRequest.Builder request =
                GetObjectRequest.newBuilder().setBucketName(bucket).setObjectKey(key);
        if (!versionId.isEmpty()) {
            request.setVersionId(versionId);
        }
        if (offset > 0) {
            request.setRange(Range.newBuilder().setOffset(offset));
        }
        BlockingClientCall<?, GetObjectResponse> call = streamingStub.getObject(request.build());
        ObjectInfo entry = null;
        long received = offset;
        try {
            for (GetObjectResponse next = call.read(); next != null; next = call.read()) {
                if (next.hasMetadata()) {
                    entry = next.getMetadata();
                    if (!etag.isEmpty() && !etag.equals(entry.getEtag())) {
                        call.cancel("the object has another content", null);
                        return entry;
                    }
                } else {
                    next.getChunk().writeTo(target);
                    received += next.getChunk().size();
                    progress.accept(next.getChunk().size());
                }
            }
        } catch (StatusException e) {
            throw e.getStatus().asRuntimeException(e.getTrailers());
        } catch (IOException e) {
            call.cancel("the download could not be written", e);
            throw e;
        }
        if (entry == null || entry.getContentLength() != received) {
            throw Status.DATA_LOSS
                    .withDescription("the download ended after " + received + " bytes"
                            + (entry == null ? "" : " of " + entry.getContentLength()) + "; run the command again")
                    .asRuntimeException();
        }
        return entry;
    }

    public ObjectInfo head(String bucket, String key, String versionId) {
        HeadObjectRequest.Builder request =
                HeadObjectRequest.newBuilder().setBucketName(bucket).setObjectKey(key);
        if (!versionId.isEmpty()) {
            request.setVersionId(versionId);
        }
        return stub.headObject(request.build());
    }

    /**
     * Deletes the object only if it has this entity tag, or any if that is "*". Returns whether it was deleted.
     */
    public boolean deleteIfMatch(String bucket, String key, String etag) {
        try {
            return delete(DeleteObjectRequest.newBuilder().setIfMatch(etag), bucket, key);
        } catch (StatusRuntimeException e) {
            if (RefusalReasonTrailer.reasonOf(e).equals("PRECONDITION_FAILED")) {
                return false;
            }
            throw e;
        }
    }

    /** Deletes a version or a delete marker permanently. Returns whether it existed. */
    public boolean deleteVersion(String bucket, String key, String versionId) {
        return delete(DeleteObjectRequest.newBuilder().setVersionId(versionId), bucket, key);
    }

    private boolean delete(DeleteObjectRequest.Builder request, String bucket, String key) {
        return stub.deleteObject(request.setBucketName(bucket).setObjectKey(key).build())
                .getExisted();
    }

    /** The markers are those of the previous page, or empty. */
    public ListObjectVersionsResponse versions(
            String bucket, String prefix, String delimiter, String keyMarker, String versionMarker) {
        return stub.listObjectVersions(ListObjectVersionsRequest.newBuilder()
                .setBucketName(bucket)
                .setPrefix(prefix)
                .setDelimiter(delimiter)
                .setKeyMarker(keyMarker)
                .setVersionMarker(versionMarker)
                .build());
    }

    public ListObjectsResponse list(String bucket, String prefix, String delimiter, String token) {
        return stub.listObjects(ListObjectsRequest.newBuilder()
                .setBucketName(bucket)
                .setPrefix(prefix)
                .setDelimiter(delimiter)
                .setMaxKeys(PAGE_SIZE)
                .setPageToken(token)
                .build());
    }

    /** Returns the properties of an object as far as a listing has them. */
    public static ObjectInfo info(ObjectSummary listed) {
        return ObjectInfo.newBuilder()
                .setKey(listed.getKey())
                .setContentLength(listed.getSize())
                .setEtag(listed.getEtag())
                .setLastModified(listed.getLastModified())
                .build();
    }
}
