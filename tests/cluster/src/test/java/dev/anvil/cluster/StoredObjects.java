package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The acknowledged objects, which must be read back with the same content. */
final class StoredObjects {
    private record Kept(long seed, int size) {}

    private final String bucket;
    private final Map<String, Kept> objects = new ConcurrentHashMap<>();

    StoredObjects(String bucket) {
        this.bucket = bucket;
    }

    /** Returns the present objects, as a snapshot with this name must show them. */
    StoredObjects inSnapshot(String name) {
        StoredObjects snapshot = new StoredObjects(bucket + "--at-" + name);
        snapshot.objects.putAll(objects);
        return snapshot;
    }

    long bytes() {
        return objects.values().stream().mapToLong(Kept::size).sum();
    }

    void createBucket(S3Client s3) {
        s3.createBucket(b -> b.bucket(bucket));
    }

    void put(S3Client s3, String key, int size) {
        Kept kept = new Kept(key.hashCode() * 31L + size, size);
        s3.putObject(b -> b.bucket(bucket).key(key), RequestBody.fromBytes(RandomBytes.of(kept.seed(), size)));
        objects.put(key, kept);
    }

    /** The first part is slightly larger than the minimum size in S3. */
    void putInParts(S3Client s3, String key) {
        int first = 5 << 20;
        Kept kept = new Kept(key.hashCode(), first + 1_000);
        byte[] bytes = RandomBytes.of(kept.seed(), kept.size());
        String upload = s3.createMultipartUpload(b -> b.bucket(bucket).key(key)).uploadId();
        List<CompletedPart> parts = List.of(
                putPart(s3, key, upload, 1, Arrays.copyOf(bytes, first)),
                putPart(s3, key, upload, 2, Arrays.copyOfRange(bytes, first, bytes.length)));
        s3.completeMultipartUpload(
                b -> b.bucket(bucket).key(key).uploadId(upload).multipartUpload(m -> m.parts(parts)));
        objects.put(key, kept);
    }

    private CompletedPart putPart(S3Client s3, String key, String upload, int number, byte[] bytes) {
        String etag = s3.uploadPart(
                        b -> b.bucket(bucket).key(key).uploadId(upload).partNumber(number),
                        RequestBody.fromBytes(bytes))
                .eTag();
        return CompletedPart.builder().partNumber(number).eTag(etag).build();
    }

    void delete(S3Client s3, String key) {
        s3.deleteObject(b -> b.bucket(bucket).key(key));
        objects.remove(key);
    }

    List<String> keys() {
        return objects.keySet().stream().sorted().toList();
    }

    void readBack(S3Client s3, String key, String when) {
        Kept kept = objects.get(key);
        if (kept != null) {
            assertThat(s3.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asByteArrayUnsafe())
                    .as("%s %s", key, when)
                    .isEqualTo(RandomBytes.of(kept.seed(), kept.size()));
        }
    }

    /** Checks that the listing contains all acknowledged objects and no deleted ones. */
    void allAreListed(S3Client s3, String when) {
        assertThat(s3.listObjectsV2Paginator(b -> b.bucket(bucket)).contents().stream()
                        .map(S3Object::key))
                .as("listed %s", when)
                .containsExactlyElementsOf(keys());
    }

    void allReadBack(S3Client s3, String when) {
        keys().forEach(key -> readBack(s3, key, when));
    }
}
