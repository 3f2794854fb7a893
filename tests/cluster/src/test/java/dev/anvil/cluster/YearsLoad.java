package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/** The clients of {@link YearsIT}. They read every object back before it is deleted, overwritten or expired. */
final class YearsLoad {
    private static final int KEPT_BACKUPS = 5;
    private static final int PACKS_PER_BACKUP = 3;
    private static final int TABLE_FILES = 10;
    private static final int LIFECYCLE_DAYS = 7;

    private final Random random;
    private final StoredObjects backups = new StoredObjects("backups");
    private final StoredObjects archive = new StoredObjects("archive");
    private final StoredObjects tables = new StoredObjects("tables");
    private final List<StoredObjects> permanent = List.of(backups, archive, tables);
    private final StoredObjects logs = new StoredObjects("logs");
    private final List<String> documents = new ArrayList<>();
    private int nights;
    private int archived;
    private int archiveRounds;

    YearsLoad(Random random) {
        this.random = random;
    }

    /** The archive begins with many objects, so that their number grows much more slowly than the age. */
    void begin(S3Client s3) {
        permanent.forEach(bucket -> bucket.createBucket(s3));
        logs.createBucket(s3);
        s3.putBucketVersioning(b -> b.bucket("tables").versioningConfiguration(v -> v.status("Enabled")));
        expire(
                s3,
                "tables",
                LifecycleRule.builder().noncurrentVersionExpiration(e -> e.noncurrentDays(LIFECYCLE_DAYS)));
        expire(
                s3,
                "logs",
                LifecycleRule.builder()
                        .expiration(e -> e.days(LIFECYCLE_DAYS))
                        .abortIncompleteMultipartUpload(a -> a.daysAfterInitiation(LIFECYCLE_DAYS)));
        for (int i = 0; i < 200; i++) {
            addDocument(s3);
        }
    }

    private static void expire(S3Client s3, String bucket, LifecycleRule.Builder rule) {
        s3.putBucketLifecycleConfiguration(b -> b.bucket(bucket)
                .lifecycleConfiguration(c -> c.rules(rule.id("expiry")
                        .status("Enabled")
                        .filter(f -> f.prefix(""))
                        .build())));
    }

    void workingDay(S3Client s3, Instant now) {
        for (int pack = 0; pack < PACKS_PER_BACKUP; pack++) {
            backups.put(s3, nights + "/" + pack, random.nextInt(100_000, 900_000));
            if (nights >= KEPT_BACKUPS) {
                delete(s3, backups, (nights - KEPT_BACKUPS) + "/" + pack);
            }
        }
        nights++;
        for (int file = 0; file < TABLE_FILES; file++) {
            overwrite(s3, tables, "part-" + file, random.nextInt(1, 20_000));
        }
        // The record of this deletion is needed for long, unlike its neighbours.
        delete(s3, archive, documents.remove(random.nextInt(documents.size())));
        addDocument(s3);
        logs.put(s3, now.toString(), random.nextInt(1, 5_000));
        logs.readBack(s3, now.toString(), "before it expires");
        String abandoned =
                s3.createMultipartUpload(b -> b.bucket("logs").key("abandoned")).uploadId();
        s3.uploadPart(
                b -> b.bucket("logs").key("abandoned").uploadId(abandoned).partNumber(1),
                RequestBody.fromString("part"));
    }

    /**
     * Fills segments that stay for ever. The dumps keep most small objects out of them. More machines share each object
     * among more drives, so they get the same data in fewer and larger batches, which still fill whole segments.
     */
    void growArchive(S3Client s3, int machines) {
        if (++archiveRounds % machines != 0) {
            return;
        }
        writeDumps(s3, "dump-before-", machines);
        for (int i = 0; i < machines; i++) {
            archive.put(s3, "film-" + archived++, random.nextInt(4 << 20, 5 << 20));
            archive.putInParts(s3, "film-" + archived++);
        }
        writeDumps(s3, "dump-after-", machines);
    }

    private void writeDumps(S3Client s3, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            overwrite(s3, backups, prefix + i, random.nextInt(3 << 20, 4 << 20));
        }
    }

    private void addDocument(S3Client s3) {
        documents.add("document-" + archived++);
        archive.put(s3, documents.getLast(), random.nextInt(1, 100_000));
    }

    private static void overwrite(S3Client s3, StoredObjects bucket, String key, int size) {
        bucket.readBack(s3, key, "before it is overwritten");
        bucket.put(s3, key, size);
    }

    private static void delete(S3Client s3, StoredObjects bucket, String key) {
        bucket.readBack(s3, key, "before it is deleted");
        bucket.delete(s3, key);
    }

    /** @param delay how long after its expiry an object may still exist */
    void checkLifecycle(S3Client s3, Instant now, Duration delay) {
        Instant expired = now.minus(Duration.ofDays(LIFECYCLE_DAYS));
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(
                        () -> assertThat(s3.listObjectsV2(b -> b.bucket("logs")).contents())
                                .allMatch(log -> log.lastModified().plus(delay).isAfter(expired)));
        logs.keys().stream()
                .filter(key -> Instant.parse(key).isAfter(expired))
                .forEach(key -> logs.readBack(s3, key, "before it expires"));
    }

    void measureLatency(S3Client s3, AgeMeasurements measurements) {
        measurements.latency("PUT", () -> backups.put(s3, "lock", 100));
        measurements.latency("GET", () -> backups.readBack(s3, "lock", "at once"));
        measurements.latency("LIST", () -> tables.allAreListed(s3, "between two days"));
    }

    void readAll(S3Client s3, String when) {
        for (StoredObjects bucket : permanent) {
            bucket.allAreListed(s3, when);
            bucket.allReadBack(s3, when);
        }
    }

    StoredObjects tablesInSnapshot(String name) {
        return tables.inSnapshot(name);
    }

    long objects() {
        return permanent.stream().mapToLong(bucket -> bucket.keys().size()).sum();
    }

    long bytes() {
        return permanent.stream().mapToLong(StoredObjects::bytes).sum();
    }
}
