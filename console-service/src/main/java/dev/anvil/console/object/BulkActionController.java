package dev.anvil.console.object;

import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.session.ConsoleSession;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Deletes, restores, copies and moves selections. A request does a limited part of the work; the script of the page
 * repeats it and shows the progress.
 */
@RestController
final class BulkActionController {
    private static final int PAGE_SIZE = 1_000;
    private static final int MAX_COPIES = 25;

    private final S3ClientFactory s3;

    BulkActionController(S3ClientFactory s3) {
        this.s3 = s3;
    }

    /**
     * @param keys keys of objects, and prefixes of folders, see {@link Folder#isPrefix}
     * @param token continues the listing of the first folder
     */
    record Selection(List<String> keys, @Nullable String token) {
        Selection {
            keys = List.copyOf(keys);
        }
    }

    /** A deleted object, with the version of its delete marker if the bucket has versions. */
    record Deleted(String key, String marker) {}

    /** @param remaining what the next request must contain, together with the token */
    record Deletion(
            List<Deleted> deleted,
            List<String> problems,
            List<String> remaining,
            @Nullable String token) {}

    record Restoration(List<Deleted> deleted) {
        Restoration {
            deleted = List.copyOf(deleted);
        }
    }

    /** What happens to a file whose target exists. */
    enum IfExists {
        ASK,
        SKIP,
        REPLACE
    }

    /** @param after the last copied key of the first folder of the selection */
    record Transfer(
            List<String> keys,
            String prefix,
            String toBucket,
            String toPrefix,
            String after,
            boolean move,
            IfExists ifExists) {
        Transfer {
            keys = List.copyOf(keys);
        }
    }

    /** @param existing the target at which the transfer has stopped for a question, or empty */
    record Transferred(int copied, List<String> remaining, String after, String existing) {}

    @PostMapping("/buckets/{bucket}/delete")
    @ReservesMemory(mebibytes = 8)
    Deletion delete(@PathVariable String bucket, @RequestBody Selection selection, ConsoleSession session) {
        return delete(s3.as(session), bucket, selection);
    }

    static Deletion delete(S3Client client, String bucket, Selection selection) {
        List<String> keys = new ArrayList<>();
        List<String> remaining = new ArrayList<>(selection.keys());
        String token = selection.token();
        while (!remaining.isEmpty() && keys.size() < PAGE_SIZE) {
            if (Folder.isPrefix(remaining.getFirst())) {
                ListObjectsV2Response page = client.listObjectsV2(ListObjectsV2Request.builder()
                        .bucket(bucket)
                        .prefix(remaining.getFirst())
                        .continuationToken(token)
                        .maxKeys(PAGE_SIZE - keys.size())
                        .build());
                page.contents().forEach(object -> keys.add(object.key()));
                // A page among delete markers can be empty although objects follow.
                token = page.nextContinuationToken();
                if (token != null) {
                    break;
                }
            } else {
                keys.add(remaining.getFirst());
            }
            remaining.removeFirst();
        }
        if (keys.isEmpty()) {
            return new Deletion(List.of(), List.of(), remaining, token);
        }
        DeleteObjectsResponse response = ObjectDeleter.delete(
                client,
                bucket,
                keys.stream()
                        .map(key -> ObjectIdentifier.builder().key(key).build())
                        .toList());
        List<String> problems = problems(response);
        return new Deletion(
                response.deleted().stream()
                        .map(object -> new Deleted(
                                object.key(),
                                Boolean.TRUE.equals(object.deleteMarker()) ? object.deleteMarkerVersionId() : ""))
                        .toList(),
                problems,
                // The remaining objects would probably be refused too.
                problems.isEmpty() ? remaining : List.of(),
                token);
    }

    /** Deletes the delete markers, so that the objects appear again. */
    @PostMapping("/buckets/{bucket}/undelete")
    @ReservesMemory
    Deletion undelete(@PathVariable String bucket, @RequestBody Restoration restoration, ConsoleSession session) {
        if (restoration.deleted().isEmpty()
                || restoration.deleted().size() > PAGE_SIZE
                || restoration.deleted().stream()
                        .anyMatch(object -> object.marker().isEmpty())) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST, "Nothing to restore", "The bucket had no versions when this was deleted.");
        }
        DeleteObjectsResponse response = ObjectDeleter.delete(
                s3.as(session),
                bucket,
                restoration.deleted().stream()
                        .map(object -> ObjectIdentifier.builder()
                                .key(object.key())
                                .versionId(object.marker())
                                .build())
                        .toList());
        return new Deletion(List.of(), problems(response), List.of(), null);
    }

    private static List<String> problems(DeleteObjectsResponse response) {
        return response.errors().stream()
                .map(error -> error.key() + ": " + error.message())
                .toList();
    }

    @PostMapping("/buckets/{bucket}/transfer")
    Transferred transfer(@PathVariable String bucket, @RequestBody Transfer transfer, ConsoleSession session) {
        S3Client client = s3.as(session);
        if (transfer.toBucket().equals(bucket)
                && transfer.keys().stream()
                        .anyMatch(key ->
                                Folder.isPrefix(key) && transfer.toPrefix().startsWith(key))) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST, "A folder cannot contain itself", "Choose a target outside of the folder.");
        }
        int copied = 0;
        List<String> remaining = new ArrayList<>(transfer.keys());
        String after = transfer.after();
        for (int tried = 0; !remaining.isEmpty() && tried < MAX_COPIES; ) {
            String first = remaining.getFirst();
            int limit = MAX_COPIES - tried;
            List<String> keys = Folder.isPrefix(first) ? keys(client, bucket, first, after, limit) : List.of(first);
            for (String key : keys) {
                if (copy(client, bucket, key, transfer)) {
                    copied++;
                } else if (transfer.ifExists() != IfExists.SKIP) {
                    return new Transferred(copied, remaining, after, target(key, transfer));
                }
                after = key;
            }
            tried += Math.max(1, keys.size());
            if (!Folder.isPrefix(first) || keys.size() < limit) {
                remaining.removeFirst();
                after = "";
            }
        }
        return new Transferred(copied, remaining, after, "");
    }

    static List<String> keys(S3Client client, String bucket, String prefix, String after, int limit) {
        return client
                .listObjectsV2Paginator(request -> request.bucket(bucket)
                        .prefix(prefix)
                        .startAfter(after.isEmpty() ? null : after)
                        .maxKeys(limit))
                .contents()
                .stream()
                .limit(limit)
                .map(S3Object::key)
                .toList();
    }

    private static String target(String key, Transfer transfer) {
        return transfer.toPrefix()
                + (key.startsWith(transfer.prefix())
                        ? key.substring(transfer.prefix().length())
                        : key);
    }

    /** Returns false if the target exists and may not be replaced. */
    static boolean copy(S3Client client, String bucket, String key, Transfer transfer) {
        String target = target(key, transfer);
        if (bucket.equals(transfer.toBucket()) && key.equals(target)) {
            throw new ProblemException(
                    HttpStatus.CONFLICT, "The target is the same", "Choose another folder or bucket.");
        }
        String sourceEtag = transfer.move()
                ? client.headObject(request -> request.bucket(bucket).key(key)).eTag()
                : null;
        try {
            client.copyObject(request -> request.sourceBucket(bucket)
                    .sourceKey(key)
                    .destinationBucket(transfer.toBucket())
                    .destinationKey(target)
                    .ifNoneMatch(transfer.ifExists() == IfExists.REPLACE ? null : "*"));
        } catch (S3Exception e) {
            if (e.statusCode() == HttpStatus.PRECONDITION_FAILED.value()) {
                return false;
            }
            throw e;
        }
        if (sourceEtag != null) {
            deleteIfUnchanged(client, bucket, key, sourceEtag);
        }
        return true;
    }

    /** Content that another client has written during a move may not be in the copy. */
    private static void deleteIfUnchanged(S3Client client, String bucket, String key, String etag) {
        try {
            client.deleteObject(request -> request.bucket(bucket).key(key).ifMatch(etag));
        } catch (S3Exception e) {
            if (e.statusCode() == HttpStatus.PRECONDITION_FAILED.value()) {
                throw new ProblemException(
                        HttpStatus.CONFLICT,
                        "The file " + key + " has changed during the move",
                        "It was copied, but not deleted. Move it again to replace the copy.");
            }
            throw e;
        }
    }
}
