package dev.anvil.cli.object;

import dev.anvil.api.v1.CopyObjectRequest;
import dev.anvil.api.v1.Range;
import dev.anvil.api.v1.UploadedPart;
import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.ObjectServiceClient;
import dev.anvil.client.RefusalReasonTrailer;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;

/**
 * Copies an object on the server. One call suffices if the copy can share the data of its source. Otherwise a large
 * object that was uploaded in parts is copied in parts, which gives it the same entity tag if they have the same size.
 */
record ServerSideCopy(
        ObjectServiceClient objects, TransferItem.StoredObject source, TransferLocation.Remote target, long partBytes) {
    /** The server writes no more in one call. */
    private static final long MAX_CALL_BYTES = 5L << 30;

    /** Returns the entity tag of the copy. */
    String run(ProgressBar progress) throws InterruptedException {
        CopyObjectRequest.Builder request = CopyObjectRequest.newBuilder()
                .setSourceBucket(source.bucket())
                .setSourceKey(source.entry().getKey())
                .setBucketName(target.bucket())
                .setObjectKey(target.key());
        if (!source.versionId().isEmpty()) {
            request.setSourceVersionId(source.versionId());
        }
        boolean hasParts = source.entry().getEtag().contains("-");
        long limit = hasParts ? Math.min(2 * partBytes, MAX_CALL_BYTES) : MAX_CALL_BYTES;
        try {
            String etag = objects.copy(request.setMaxRewrittenBytes(limit).build(), Math.min(source.size(), limit));
            progress.accept(source.size());
            return etag;
        } catch (StatusRuntimeException e) {
            if (!RefusalReasonTrailer.reasonOf(e).equals("ENTITY_TOO_LARGE") || source.size() <= limit) {
                throw e;
            }
        }
        // The condition keeps the parts of different contents from being mixed.
        return copyInParts(request.setSourceIfMatch(source.entry().getEtag()).build(), progress);
    }

    private String copyInParts(CopyObjectRequest copy, ProgressBar progress) throws InterruptedException {
        UploadPartSizes sizes = new UploadPartSizes(source.size(), Math.min(partBytes, MAX_CALL_BYTES));
        String uploadId = objects.beginCopy(copy);
        try {
            List<UploadedPart> parts = new ArrayList<>();
            for (int number = 1; number <= sizes.parts(); number++) {
                long length = sizes.length(number);
                CopyObjectRequest part = copy.toBuilder()
                        .setUploadId(uploadId)
                        .setPartNumber(number)
                        .setSourceRange(Range.newBuilder()
                                .setOffset(sizes.offset(number))
                                .setLength(length))
                        .build();
                String etag = SlowDownRetry.call(() -> objects.copy(part, length));
                parts.add(UploadedPart.newBuilder()
                        .setPartNumber(number)
                        .setEtag(etag)
                        .build());
                progress.accept(length);
            }
            return SlowDownRetry.call(() -> objects.completeUpload(target.bucket(), target.key(), uploadId, parts));
        } catch (StatusRuntimeException e) {
            try {
                objects.abortUpload(target.bucket(), target.key(), uploadId);
            } catch (StatusRuntimeException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }
}
