package dev.anvil.cluster;

import static java.util.Objects.requireNonNull;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Measures what the change feed costs puts of 4 KiB. Three buckets of one instance are loaded in turns: one without a
 * feed, one whose reader asks for a prefix without events, and one whose reader receives every event. Both readers
 * cause the events to be numbered during the measurement.
 */
@RunsIn(Level.BY_HAND)
class FeedCostSpeedIT {
    private static final Duration EACH = Duration.ofSeconds(Integer.getInteger("anvil.cost.seconds", 4));
    private static final int ROUNDS = Integer.getInteger("anvil.cost.rounds", 7);
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("anvil.cost.warm-up-seconds", 15));
    private static final int CLIENTS = Integer.getInteger("anvil.cost.clients", 32);

    /** The defaults of {@code anvil up} instead of the small limits of tests. */
    private static final Map<String, String> SETTINGS = Map.of("ANVIL_JAVA_OPTS", "", "ANVIL_DATABASE_POOL_SIZE", "16");

    @Test
    void putsWithAndWithoutAFeed(@TempDir Path folder) {
        try (Instance suite = Instance.up(folder.resolve("data"), SETTINGS);
                SignedRequests requests = new SignedRequests(suite)) {
            BenchBucket plain = new BenchBucket(suite, "plain", 300, 4 << 10).upload();
            BenchBucket filtered = new BenchBucket(suite, "filtered", 300, 4 << 10).upload();
            BenchBucket followed = new BenchBucket(suite, "followed", 300, 4 << 10).upload();
            List<ToDoubleFunction<Duration>> loads = List.of(
                    time -> rate(plain, time),
                    time -> rateWithReader(filtered, time, requests, "none"),
                    time -> rateWithReader(followed, time, requests, ""));
            loads.forEach(load -> System.out.println("Warm-up: " + load.applyAsDouble(WARM_UP)));
            double[][] rates = new double[loads.size()][ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                for (int turn = 0; turn < loads.size(); turn++) {
                    int load = (round + turn) % loads.size();
                    rates[load][round] = loads.get(load).applyAsDouble(EACH);
                }
            }
            print("off", rates[0], rates[0]);
            print("on, and a reader receives no event", rates[1], rates[0]);
            print("on, and a reader receives every event", rates[2], rates[0]);
        }
    }

    private static double rateWithReader(BenchBucket bucket, Duration time, SignedRequests requests, String prefix) {
        JsonNode page = FollowedBucket.readFeed(requests, bucket.name(), "");
        CompletableFuture<Double> rate =
                CompletableFuture.supplyAsync(() -> rate(bucket, time), Thread::startVirtualThread);
        while (!rate.isDone()) {
            String cursor = page.required("cursor").asString();
            page = FollowedBucket.readFeed(requests, bucket.name(), "&wait=1&prefix=" + prefix + "&cursor=" + cursor);
        }
        return rate.join();
    }

    private static double rate(BenchBucket bucket, Duration time) {
        return requireNonNull(bucket.run("put", CLIENTS, time).get("put")).perSecond();
    }

    private static void print(String feed, double[] rates, double[] without) {
        double[] ratios = IntStream.range(0, ROUNDS)
                .mapToDouble(i -> rates[i] / without[i])
                .sorted()
                .toArray();
        System.out.printf(
                Locale.ROOT,
                "| %s | %,.0f | %.2f (%.2f to %.2f) |%n",
                feed,
                Arrays.stream(rates).sorted().toArray()[ROUNDS / 2],
                ratios[ROUNDS / 2],
                ratios[0],
                ratios[ROUNDS - 1]);
    }
}
