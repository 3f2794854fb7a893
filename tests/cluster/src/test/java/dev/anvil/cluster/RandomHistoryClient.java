package dev.anvil.cluster;

import static dev.anvil.cluster.Attempt.ABSENT;
import static dev.anvil.cluster.Attempt.ANY;
import static dev.anvil.cluster.Attempt.CONTENT;
import static dev.anvil.cluster.RandomClient.BYTES;
import static dev.anvil.cluster.RandomClient.KEYS;
import static dev.anvil.cluster.RandomClient.NUMBER;

import dev.anvil.cluster.Attempt.Outcome;
import dev.anvil.cluster.Attempt.Target;
import dev.anvil.cluster.SignedRequests.Response;
import dev.anvil.model.PointInTime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The requests of a {@link RandomClient} that use the history of a bucket. */
final class RandomHistoryClient {
    /** Those that are valid names of files. */
    private static final List<String> KEYS_IN_ARCHIVES = KEYS.stream()
            .filter(key -> !key.startsWith("/") && !key.equals(".."))
            .toList();

    /** Not all, because a purge also removes the evidence of earlier errors. */
    private static final List<String> PURGED_KEYS = KEYS.subList(3, 5);

    private static final byte[] NOTHING = {};
    private static final int SIZE = 5_000;

    private final String site;
    private final SignedRequests requests;
    private final History history;
    private final String bucket;
    private final Random random;

    RandomHistoryClient(String site, SignedRequests requests, History history, String bucket, Random random) {
        this.site = site;
        this.requests = requests;
        this.history = history;
        this.bucket = bucket;
        this.random = random;
    }

    void createSnapshot() throws IOException {
        Attempt attempt = history.begin(site, Target.snapshot(bucket, "new")).with(CONTENT, Attempt.EXISTS);
        String name = "n" + attempt.number();
        attempt.concerns(name);
        attempt.end(RandomClient.outcomeOf(requests.call(bucket, "CreateSnapshot", Map.of("name", name))));
    }

    void extractArchive() throws IOException {
        List<Attempt> files = newObjects(KEYS_IN_ARCHIVES);
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive, StandardCharsets.UTF_8.name())) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setAddPaxHeadersForNonAsciiNames(true);
            for (Attempt file : files) {
                TarArchiveEntry entry = new TarArchiveEntry(file.target().key());
                entry.setSize(SIZE);
                entry.addPaxHeader("minio.metadata." + NUMBER, file.value(CONTENT));
                tar.putArchiveEntry(entry);
                tar.write(RandomClient.body(file.number(), SIZE));
                tar.closeArchiveEntry();
            }
        }
        Response response = requests.send(
                "PUT", bucket, "files.tar", "", archive.toByteArray(), "x-amz-meta-snowball-auto-extract", "true");
        files.forEach(file -> end(file, RandomClient.outcomeOf(response)));
    }

    void merge() throws IOException {
        List<Attempt> objects = newObjects(KEYS);
        String branch = bucket + "-n" + objects.getFirst().number();
        boolean prepared =
                requests.call(bucket, "CreateBranch", Map.of("branch", branch)).status() == 200;
        for (Attempt object : objects) {
            byte[] body = RandomClient.body(object.number(), SIZE);
            prepared = prepared
                    && requests.send("PUT", branch, object.target().key(), "", body, NUMBER, object.value(CONTENT))
                                    .status()
                            == 200;
        }
        Outcome outcome = prepared
                ? await(requests.call(branch, "Merge", Map.of("overwrite", random.nextBoolean(), "options", options())))
                        .outcome()
                : Outcome.REFUSED;
        objects.forEach(object -> end(object, outcome));
        requests.call(branch, "DeleteBranch", Map.of());
    }

    /** Restores one key to a snapshot, which tells the content that it must get. */
    void restore() throws IOException {
        Optional<String> snapshot = history.recentSnapshot(site, bucket, random);
        if (snapshot.isEmpty()) {
            return;
        }
        String key = KEYS.get(random.nextInt(KEYS.size()));
        Response past = requests.send("GET", bucket + "--at-" + snapshot.get(), key, "", NOTHING);
        if (past.status() != 200 && past.status() != 404) {
            return;
        }
        Attempt creation = newClone(key)
                .with(CONTENT, past.header(NUMBER, ABSENT))
                .with(BYTES, StateReader.senderOf(past.http().body()));
        if (past.status() == 404) {
            creation.end(Outcome.REFUSED);
        }
        // Also if the snapshot has the key now, a purge can remove it.
        Attempt deletion = history.begin(site, creation.target()).with(CONTENT, Attempt.DELETE_MARKER);
        Result result = await(requests.call(
                bucket,
                "Restore",
                Map.of("at", snapshot.get(), "prefix", key, "singleKey", true, "options", options())));
        if (past.status() == 200) {
            end(creation, result.outcomeFor("added", "replaced"));
        }
        Outcome deleted = result.outcomeFor("deleted");
        if (bucket.startsWith(RandomClient.UNVERSIONED)) {
            deletion.with(CONTENT, ABSENT).concerns(Attempt.NULL_VERSION);
        } else if (bucket.startsWith(RandomClient.SUSPENDABLE) && deleted == Outcome.DONE) {
            // The answer does not tell whether the bucket had versioning, and so whether there is a delete marker.
            deleted = Outcome.UNKNOWN;
        }
        deletion.end(deleted);
    }

    /** Learns the content that has returned from the history, and expects it in the present. */
    void undelete(String key) throws IOException {
        Attempt attempt = newClone(key);
        Result result = await(
                requests.call(bucket, "Undelete", Map.of("prefix", key, "singleKey", true, "options", options())));
        attempt.end(result.outcomeFor("added"));
        if (attempt.outcome() != Outcome.DONE) {
            return;
        }
        PointInTime.Time before = (PointInTime.Time)
                PointInTime.parse(result.change().path("undoAt").asString());
        PointInTime published = new PointInTime.Time(before.value().plus(1, ChronoUnit.MICROS));
        Response object = requests.send("GET", bucket, key, "", NOTHING, "x-anvil-at", published.toString());
        if (object.status() == 200) {
            attempt.with(CONTENT, object.header(NUMBER, ""))
                    .with(BYTES, StateReader.senderOf(object.http().body()));
        } else {
            attempt.end(Outcome.UNKNOWN);
        }
    }

    void purge() throws IOException {
        String key = PURGED_KEYS.get(random.nextInt(PURGED_KEYS.size()));
        Attempt attempt =
                history.begin(site, Target.unknownVersion(bucket, key)).with(Attempt.PURGE, ANY);
        Outcome outcome = RandomClient.outcomeOf(requests.call(bucket, "PurgeObject", Map.of("key", key)));
        if (outcome == Outcome.REFUSED) {
            // A version can be locked between two pages.
            attempt.endPartly();
        } else {
            attempt.end(outcome);
        }
    }

    /** Other clients switch the default encryption on and off, so some changes are refused without this option. */
    private Map<String, Boolean> options() {
        return Map.of("keepEncryption", random.nextBoolean());
    }

    private List<Attempt> newObjects(List<String> keys) {
        List<String> shuffled = new ArrayList<>(keys);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, 2).stream()
                .map(this::newClone)
                .map(attempt -> attempt.with(CONTENT, String.valueOf(attempt.number()))
                        .with(BYTES, String.valueOf(attempt.number()))
                        .with(Attempt.TAGS, ABSENT)
                        .with(Attempt.ACL, "private"))
                .toList();
    }

    /** Returns the creation of a version that has no legal hold. */
    private Attempt newClone(String key) {
        Attempt attempt = history.begin(site, Target.unknownVersion(bucket, key));
        List.of(CONTENT, BYTES, Attempt.TAGS, Attempt.ACL, Attempt.RETENTION).forEach(name -> attempt.with(name, ANY));
        return attempt.with(Attempt.LEGAL_HOLD, "OFF");
    }

    private void end(Attempt creation, Outcome outcome) {
        creation.end(outcome);
        if (creation.outcome() == Outcome.DONE && bucket.startsWith(RandomClient.UNVERSIONED)) {
            creation.concerns(Attempt.NULL_VERSION);
        }
    }

    /** @param change the message {@code BucketChange} */
    private record Result(Outcome outcome, JsonNode change) {
        /** A change that has found no such difference has no such effect. */
        Outcome outcomeFor(String... counts) {
            return outcome == Outcome.DONE
                            && Stream.of(counts)
                                    .allMatch(count -> change.path(count).asLong(0) == 0)
                    ? Outcome.REFUSED
                    : outcome;
        }
    }

    private Result await(Response started) throws IOException {
        if (started.status() != 200) {
            return new Result(RandomClient.outcomeOf(started), MissingNode.getInstance());
        }
        JsonNode change = started.json().path("change");
        while (change.path("state").asString().equals("PREPARING")) {
            Response progress = requests.call(
                    bucket,
                    "GetChange",
                    Map.of("changeId", change.path("changeId").asString()));
            if (progress.status() != 200) {
                return new Result(Outcome.UNKNOWN, change);
            }
            change = progress.json();
        }
        return new Result(change.path("state").asString().equals("CONFLICT") ? Outcome.REFUSED : Outcome.DONE, change);
    }
}
