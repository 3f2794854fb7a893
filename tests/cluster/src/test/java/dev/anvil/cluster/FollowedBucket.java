package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.JsonNode;

/**
 * A bucket whose keys several clients overwrite, delete and restore, and a reader that applies its change feed to the
 * listing of a snapshot. Its cursor must stay valid through every fault.
 */
final class FollowedBucket {
    private static final String NAME = "followed";
    private static final String SNAPSHOT = "start";
    private static final int KEYS = 12;

    private final Supplier<S3Client> s3;
    private final Supplier<SignedRequests> requests;
    private final AtomicInteger contents = new AtomicInteger();

    /** Entity tags, each of which belongs to one put. A later write would hide a missing event in a listing. */
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    /** Keys that only a restore deletes, so that no later write can hide the loss of its event. */
    private final Set<String> canaries = ConcurrentHashMap.newKeySet();

    private final Set<String> restoredKeys = new HashSet<>();
    private final List<String> reported = new ArrayList<>();
    private final Map<String, String> etags;
    private String cursor;

    /** @param s3 must not repeat requests */
    FollowedBucket(Supplier<S3Client> s3, Supplier<SignedRequests> requests) {
        this.s3 = s3;
        this.requests = requests;
        s3.get().createBucket(b -> b.bucket(NAME));
        IntStream.range(0, KEYS / 2).forEach(key -> put("key-" + key));
        cursor = json(call("CreateSnapshot", Map.of("name", SNAPSHOT, "withCursor", true)))
                .required("cursor")
                .asString();
        etags = list(NAME + "--at-" + SNAPSHOT);
        // A short campaign may end before any of its own restores succeeds.
        restore();
        requireCompleteFeed();
    }

    void write(Random random) {
        String key = "key-" + random.nextInt(KEYS);
        if (random.nextInt(4) == 0) {
            s3.get().deleteObject(b -> b.bucket(NAME).key(key));
        } else {
            acknowledged.add(put(key));
        }
    }

    void restore() {
        String canary = "canary-" + contents.incrementAndGet();
        acknowledged.add(put(canary));
        canaries.add(canary);
        json(call("Restore", Map.of("at", SNAPSHOT)));
    }

    /** Applies the next page, and returns whether more events exist. Only one thread at a time may call it. */
    boolean follow(int waitSeconds) {
        JsonNode page = readFeed(requests.get(), NAME, "&cursor=" + cursor + "&wait=" + waitSeconds);
        for (JsonNode event : page.path("events")) {
            String key = event.required("key").asString();
            if (event.has("current")) {
                etags.put(key, event.requiredAt("/current/etag").asString());
            } else {
                etags.remove(key);
            }
            if (event.required("type").asString().equals("PUT")) {
                reported.add(event.requiredAt("/version/etag").asString());
            } else if (event.required("cause").asString().equals("RESTORE")) {
                restoredKeys.add(key);
            }
        }
        cursor = page.required("cursor").asString();
        return page.path("more").asBoolean(false);
    }

    /** The clients have stopped, but a restore or an unanswered write may still take effect. */
    void requireCompleteFeed() {
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptionsInstanceOf(RuntimeException.class)
                .untilAsserted(() -> {
                    assertThat(follow(0)).as("more events").isFalse();
                    assertThat(etags)
                            .as("the listing with the change feed applied")
                            .isEqualTo(list(NAME));
                    assertThat(acknowledged)
                            .as("the puts, each of which has an event")
                            .isSubsetOf(reported);
                    assertThat(canaries)
                            .filteredOn(key -> !etags.containsKey(key))
                            .as("the keys that restores have deleted, each of which has an event with that cause")
                            .isNotEmpty()
                            .isSubsetOf(restoredKeys);
                });
        assertThat(reported).as("the puts in the change feed").doesNotHaveDuplicates();
        System.out.println(
                "The change feed has " + reported.size() + " puts and " + restoredKeys.size() + " restored keys");
    }

    /** @param parameters each begins with {@code &} */
    static JsonNode readFeed(SignedRequests requests, String bucket, String parameters) {
        try {
            return json(requests.send("GET", bucket, "", "anvil-events=" + parameters, new byte[0]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String put(String key) {
        RequestBody content = RequestBody.fromString("content " + contents.incrementAndGet());
        return unquoted(
                s3.get().putObject(b -> b.bucket(NAME).key(key), content).eTag());
    }

    private Map<String, String> list(String bucket) {
        Map<String, String> listed = new TreeMap<>();
        for (S3Object object : s3.get().listObjectsV2(b -> b.bucket(bucket)).contents()) {
            listed.put(object.key(), unquoted(object.eTag()));
        }
        return listed;
    }

    private static String unquoted(String etag) {
        return etag.replace("\"", "");
    }

    private SignedRequests.Response call(String method, Map<String, ?> fields) {
        try {
            return requests.get().call(NAME, method, fields);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A fault may cause a server error, and the restore of another client a conflict. */
    private static JsonNode json(SignedRequests.Response response) {
        if (response.status() >= 500 || response.status() == 409) {
            throw new UncheckedIOException(new IOException(response.text()));
        }
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return response.json();
    }
}
