package dev.anvil.client;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.FindObjectsOfBlobsRequest;
import dev.anvil.admin.v1.FindObjectsOfBlobsResponse;
import dev.anvil.admin.v1.ObjectOfBlobs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the objects that damaged blobs belong to, with one scan of the catalogue per thousand blobs. */
final class ObjectsByBlobLookup {
    private static final int BATCH_SIZE = 1_000;

    /** Copies of an object share a blob. */
    private static final int MAX_OBJECTS_PER_BLOB = 10;

    private final AdminClient stub;

    ObjectsByBlobLookup(AdminClient stub) {
        this.stub = stub;
    }

    Map<ByteString, List<CatalogueVerificationResult.StoredObject>> find(List<ByteString> blobs) {
        Map<ByteString, List<ObjectOfBlobs>> found = new HashMap<>();
        for (int start = 0; start < blobs.size(); start += BATCH_SIZE) {
            scan(blobs.subList(start, Math.min(blobs.size(), start + BATCH_SIZE)), found);
        }
        Map<ByteString, String> buckets = found.isEmpty() ? Map.of() : bucketNames();
        Map<ByteString, List<CatalogueVerificationResult.StoredObject>> named = new HashMap<>();
        found.forEach((blob, objects) -> named.put(
                blob,
                objects.stream()
                        .map(object -> new CatalogueVerificationResult.StoredObject(
                                buckets.getOrDefault(object.getBucketId(), "(deleted bucket)"),
                                object.getKey(),
                                object.getVersionId(),
                                object.getUploadId()))
                        .toList()));
        return named;
    }

    private void scan(List<ByteString> blobs, Map<ByteString, List<ObjectOfBlobs>> found) {
        FindObjectsOfBlobsResponse page = FindObjectsOfBlobsResponse.getDefaultInstance();
        do {
            page = stub.verification()
                    .findObjectsOfBlobs(FindObjectsOfBlobsRequest.newBuilder()
                            .addAllBlobIds(blobs)
                            .setAfter(page.getNext())
                            .build());
            for (ObjectOfBlobs object : page.getObjectsList()) {
                for (ByteString blob : object.getBlobIdsList()) {
                    List<ObjectOfBlobs> objects = found.computeIfAbsent(blob, _ -> new ArrayList<>());
                    if (objects.size() < MAX_OBJECTS_PER_BLOB) {
                        objects.add(object);
                    }
                }
            }
        } while (page.getMore());
    }

    private Map<ByteString, String> bucketNames() {
        Map<ByteString, String> names = new HashMap<>();
        Listings.buckets(stub, "", "").forEach(bucket -> names.put(bucket.getBucketId(), bucket.getName()));
        return names;
    }
}
