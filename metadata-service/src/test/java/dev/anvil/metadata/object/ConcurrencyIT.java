package dev.anvil.metadata.object;

import static dev.anvil.metadata.RegionalCatalogue.commit;
import static dev.anvil.metadata.RegionalCatalogue.copy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.object.ObjectVersionFinder.LookupRequest;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import dev.anvil.testkit.SeededTest;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Many clients work on a few keys. The catalogue must be consistent between transactions. */
class ConcurrencyIT {
    private static final int CLIENTS = 12;
    private static final int STEPS = 150;
    private static final int KEYS = 4;
    private static final long PART_BYTES = 5 << 20;

    @SeededTest
    void randomConcurrentOperationsKeepTheInvariants(long seed) throws Exception {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            List<BucketId> buckets = List.of(
                    catalogue.bucket(Versioning.OFF),
                    catalogue.bucket(Versioning.ENABLED),
                    catalogue.bucket(Versioning.SUSPENDED));
            List<Callable<Integer>> clients = new ArrayList<>();
            for (int client = 0; client < CLIENTS; client++) {
                Client one = new Client(catalogue, buckets, new Random(seed + client));
                clients.add(one::run);
            }
            int done = run(clients).stream().mapToInt(Integer::intValue).sum();

            assertThat(done).isGreaterThan(CLIENTS * STEPS / 2);
            Invariants.hold(catalogue);
            catalogue.usage.aggregate();
            Invariants.hold(catalogue);
        }
    }

    @Test
    void exactlyOneConditionalWriteSucceeds() throws Exception {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            BucketId bucket = catalogue.bucket(Versioning.ENABLED);
            WritePreconditions onTop = RegionalCatalogue.ifNoneMatch("*");
            for (int round = 0; round < 30; round++) {
                WritePreconditions condition = onTop;
                List<Callable<List<ETag>>> writers = new ArrayList<>();
                for (int writer = 0; writer < CLIENTS; writer++) {
                    writers.add(() -> won(catalogue, commit(bucket, "contended", 10, condition)));
                }
                List<ETag> winners = run(writers).stream().flatMap(List::stream).toList();
                assertThat(winners).hasSize(1);
                assertThat(catalogue.get(bucket, "contended").etag()).isEqualTo(winners.getFirst());
                onTop = RegionalCatalogue.ifMatch(winners.getFirst().value());
            }
        }
    }

    @Test
    void concurrentLookUpsFindTheObjectsOfTheirOwnBuckets() throws Exception {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            List<Callable<Boolean>> readers = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                BucketId bucket = catalogue.bucket(Versioning.OFF);
                long size = i + 1;
                catalogue.put(bucket, "same-key", size);
                readers.add(() -> {
                    for (int step = 0; step < STEPS; step++) {
                        assertThat(catalogue.get(bucket, "same-key").size()).isEqualTo(size);
                    }
                    return true;
                });
            }
            assertThat(run(readers)).hasSize(CLIENTS);
        }
    }

    /** A batch has one statement for one key, one for several keys of a bucket, and one for several buckets. */
    @Test
    void eachLookUpOfABatchHasItsOwnAnswer() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            BucketId first = catalogue.bucket(Versioning.OFF);
            BucketId second = catalogue.bucket(Versioning.OFF);
            catalogue.put(first, "a", 1);
            catalogue.put(first, "b", 2);
            catalogue.put(second, "a", 3);
            LookupRequest head = new LookupRequest(first, new ObjectKey("a"), null);
            LookupRequest get = new LookupRequest(first, new ObjectKey("b"), ByteSelection.ALL);
            LookupRequest missing = new LookupRequest(first, new ObjectKey("c"), ByteSelection.ALL);
            LookupRequest other = new LookupRequest(second, new ObjectKey("a"), ByteSelection.ALL);

            assertThat(answers(catalogue, get)).containsExactly("2 bytes, 1 blobs");
            assertThat(answers(catalogue, get, missing, head, get))
                    .containsExactly("2 bytes, 1 blobs", "none", "1 bytes, 0 blobs", "2 bytes, 1 blobs");
            assertThat(answers(catalogue, head, other, missing))
                    .containsExactly("1 bytes, 0 blobs", "3 bytes, 1 blobs", "none");
        }
    }

    private static List<String> answers(RegionalCatalogue catalogue, LookupRequest... batch) {
        List<ObjectVersionFinder.Answer> answers = catalogue.lookups.findCurrent(List.of(batch));
        assertThat(answers).allMatch(ObjectVersionFinder.Answer::valid);
        return answers.stream()
                .map(answer -> answer.version() instanceof ObjectVersion object
                        ? object.size() + " bytes, " + object.parts().size() + " blobs"
                        : "none")
                .toList();
    }

    @Test
    void concurrentFirstWritesAllSucceed() throws Exception {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            for (Versioning versioning : Versioning.values()) {
                BucketId bucket = catalogue.bucket(versioning);
                for (int round = 0; round < 20; round++) {
                    String key = "new-" + round;
                    List<Callable<CommittedVersion>> writers = new ArrayList<>();
                    for (int writer = 0; writer < CLIENTS; writer++) {
                        writers.add(() -> catalogue.put(bucket, key, 10));
                    }
                    assertThat(run(writers)).hasSize(CLIENTS);
                }
            }
            Invariants.hold(catalogue);
        }
    }

    @Test
    void onlyAnEmptyBucketIsDeletedUnderConcurrentWrites() throws Exception {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            for (int round = 0; round < 40; round++) {
                BucketId bucket = catalogue.bucket(Versioning.OFF);
                AtomicInteger written = new AtomicInteger();
                List<Callable<Boolean>> actors = new ArrayList<>();
                for (int writer = 0; writer < 4; writer++) {
                    String key = "k" + writer;
                    actors.add(() -> {
                        if (!won(catalogue, commit(bucket, key, 1)).isEmpty()) {
                            written.incrementAndGet();
                        }
                        return false;
                    });
                }
                actors.add(() -> catalogue.buckets.markDeletedIfEmpty(bucket));
                boolean closed = run(actors).contains(true);
                assertThat(written.get()).isEqualTo(closed ? 0 : 4);
            }
        }
    }

    private static List<ETag> won(RegionalCatalogue catalogue, ObjectCommit commit) {
        try {
            return List.of(catalogue.commits.commit(commit).etag());
        } catch (ServiceFailure refused) {
            assertThat(refused.reason()).isIn("PRECONDITION_FAILED", "NO_SUCH_BUCKET");
            return List.of();
        }
    }

    private static <T> List<T> run(List<Callable<T>> tasks) throws InterruptedException, ExecutionException {
        List<T> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<T> result : threads.invokeAll(tasks)) {
                results.add(result.get());
            }
        }
        return results;
    }

    /** Executes random operations. Refusals are expected, other failures are not. */
    private record Client(RegionalCatalogue catalogue, List<BucketId> buckets, Random random) {
        int run() {
            int done = 0;
            for (int step = 0; step < STEPS; step++) {
                try {
                    act();
                    done++;
                } catch (ServiceFailure refused) {
                    assertThat(refused.kind())
                            .as(refused.reason())
                            .isIn(Kind.NOT_FOUND, Kind.PRECONDITION, Kind.INVALID, Kind.CONFLICT);
                }
            }
            return done;
        }

        private void act() {
            BucketId bucket = bucket();
            String key = key();
            switch (random.nextInt(10)) {
                case 0, 1 -> catalogue.put(bucket, key, random.nextInt(3) * 100L);
                case 2 -> catalogue.commits.commit(commit(bucket, key, 50, RegionalCatalogue.ifNoneMatch("*")));
                case 3 -> overwriteIfUnchanged(bucket, key);
                case 4 -> catalogue.delete(bucket, key);
                case 5 -> deleteSomeVersion(bucket, key);
                case 6 -> catalogue.commits.copy(copy(bucket, key, bucket(), key()));
                case 7 -> upload(bucket, key);
                case 8 -> repeat(commit(bucket, key, 70));
                default -> catalogue.listings.objects(new ListQuery(bucket, "", "/", "", 100));
            }
        }

        private BucketId bucket() {
            return buckets.get(random.nextInt(buckets.size()));
        }

        private String key() {
            return "key/" + random.nextInt(KEYS);
        }

        private void overwriteIfUnchanged(BucketId bucket, String key) {
            WritePreconditions unchanged = catalogue.find(bucket, key) instanceof ObjectVersion seen
                    ? RegionalCatalogue.ifMatch(seen.etag().value())
                    : RegionalCatalogue.ifNoneMatch("*");
            catalogue.commits.commit(commit(bucket, key, 60, unchanged));
        }

        private void deleteSomeVersion(BucketId bucket, String key) {
            VersionId version = random.nextBoolean()
                    ? VersionId.NULL
                    : catalogue.find(bucket, key).version();
            catalogue.delete(bucket, key, version);
        }

        private void repeat(ObjectCommit commit) {
            CommittedVersion first = catalogue.commits.commit(commit);
            assertThat(catalogue.commits.commit(commit).version()).isEqualTo(first.version());
        }

        private void upload(BucketId bucket, String key) {
            Upload upload = catalogue.uploads.create(
                    new NewUpload(bucket, new ObjectKey(key), ObjectAttributes.NONE, null, false, null, null));
            UploadRef ref = new UploadRef(bucket, new ObjectKey(key), upload.id());
            List<CompletedPart> parts = new ArrayList<>();
            for (int part = 1; part <= 4; part++) {
                int number = 1 + random.nextInt(3);
                ETag etag = RegionalCatalogue.etag(number);
                catalogue.uploads.commitPart(new PartCommit(
                        ref,
                        number,
                        new UncommittedContent(PART_BYTES, etag, List.of(), RegionalCatalogue.blob(PART_BYTES))));
                if (parts.stream().allMatch(named -> named.number() < number)) {
                    parts.add(new CompletedPart(number, etag, List.of()));
                }
            }
            if (random.nextInt(4) == 0) {
                catalogue.uploads.abort(ref);
            } else {
                UploadCompletion completion = new UploadCompletion(
                        ref,
                        RegionalCatalogue.versionId(),
                        parts,
                        WritePreconditions.NONE,
                        List.of(),
                        OptionalLong.empty(),
                        null,
                        null);
                CommittedVersion first = catalogue.completions.complete(completion);
                assertThat(catalogue.completions.complete(completion)).isEqualTo(first);
            }
        }
    }
}
