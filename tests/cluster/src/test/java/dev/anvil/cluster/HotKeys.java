package dev.anvil.cluster;

import static dev.anvil.cluster.Attempt.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.cluster.SignedRequests.Response;
import dev.anvil.testkit.KeyHistory;
import dev.anvil.testkit.KeyHistory.Step;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Clients on every node, also on one that fails, which contend for a few keys. They never repeat a request, and record
 * each in a {@link KeyHistory}. Every put has another content, so its ETag serves as the value of the key.
 */
final class HotKeys implements AutoCloseable {
    static final String BUCKET = "hot";

    private static final String ABSENT = "";
    private static final byte[] NO_BODY = {};
    private static final Duration BACKOFF = Duration.ofMillis(300);
    private static final Pattern LISTED = Pattern.compile("<Key>(.*?)</Key>.*?<ETag>.*?([0-9a-f]{32})");

    private final String prefix;
    private final List<String> keys;
    private final Map<String, KeyHistory> histories = new ConcurrentHashMap<>();

    /** The last value that any client has seen, so that many conditions are met. */
    private final Map<String, String> seen = new ConcurrentHashMap<>();

    private final AtomicInteger answered = new AtomicInteger();
    private final List<Client> clients = new ArrayList<>();
    private final ClientLoad load;

    /** @param prefix of keys that do not exist yet */
    HotKeys(List<Machine> machines, String prefix, Random random, Duration pause) {
        this.prefix = prefix;
        this.keys = List.of(prefix + "a", prefix + "b", prefix + "c");
        for (Machine machine : machines) {
            clients.add(new Client(machine.node(), true, new Random(random.nextLong())));
            clients.add(new Client(machine.node(), false, new Random(random.nextLong())));
        }
        load = ClientLoad.start(clients.size(), (client, _) -> {
            LockSupport.parkNanos(pause.toNanos());
            clients.get(client).sendAny();
        });
    }

    /** Stops the clients, reads the keys through each node, and checks all answers. */
    void requireLinearizable(List<Machine> machines) {
        close();
        for (Machine machine : machines) {
            try (Client client = new Client(machine.node(), false, Seed.random())) {
                Waiting.until(
                        machine.name() + " returns the hot keys",
                        JoinedCluster.LIMIT,
                        () -> keys.stream().allMatch(key -> client.read("GET", key)));
            }
        }
        histories.forEach((key, history) -> history.requireAnOrder(key));
    }

    /** Returns the answers that no fault can justify, such as the status 500. */
    List<String> wrongAnswers() {
        return load.failures();
    }

    int answered() {
        return answered.get();
    }

    int unknownWrites() {
        return histories.values().stream().mapToInt(KeyHistory::unknown).sum();
    }

    @Override
    public void close() {
        load.close();
        clients.forEach(Client::close);
    }

    private KeyHistory.Open begin(String key) {
        return histories.computeIfAbsent(key, _ -> new KeyHistory()).begin();
    }

    private Map<String, KeyHistory.Open> beginAll() {
        return keys.stream().collect(Collectors.toMap(key -> key, this::begin));
    }

    private final class Client implements AutoCloseable {
        private final SignedRequests requests;
        private final Random random;

        /** A client that waits neither for shards nor for commits can get stale answers from a former primary. */
        private final boolean usesShards;

        Client(ClusterNode node, boolean usesShards, Random random) {
            this.requests = new SignedRequests(node);
            this.usesShards = usesShards;
            this.random = random;
        }

        void sendAny() {
            String key = keys.get(random.nextInt(keys.size()));
            switch (usesShards ? random.nextInt(2, 12) : random.nextInt(2)) {
                case 0 -> list(BUCKET, beginAll());
                case 1 -> read("HEAD", key);
                case 2, 3 -> read("GET", key);
                case 4 -> write("DELETE", key, null, ABSENT, NO_BODY);
                case 5, 6 -> put(key, null);
                case 7 -> readSnapshot();
                default -> put(key, seen.getOrDefault(key, ABSENT));
            }
        }

        /** Small objects are stored as copies, larger ones with parity. */
        private void put(String key, @Nullable String expected) {
            // The shards of the largest use sockets.
            int large = random.nextBoolean() ? 70_000 : 300_000;
            byte[] content = RandomBytes.of(random.nextLong(), random.nextInt(4) == 0 ? large : 100);
            write("PUT", key, expected, DigestUtils.md5DigestAsHex(content), content);
        }

        private void write(String method, String key, @Nullable String expected, String value, byte[] content) {
            String[] condition = switch (expected) {
                case null -> new String[0];
                case ABSENT -> new String[] {"If-None-Match", "*"};
                default -> new String[] {"If-Match", '"' + expected + '"'};
            };
            KeyHistory.Open open = begin(key);
            Optional<Response> response = send(method, BUCKET, key, "", content, condition);
            int status = response.map(Response::status).orElse(0);
            if (status == 200 || status == 204) {
                open.end(Step.write(expected, value));
                seen.put(key, value);
            } else if (expected != null && (status == 412 || status == 404)) {
                open.end(Step.refusedWrite(expected));
            } else {
                open.unknown(Step.maybeWrite(expected, value));
                response.ifPresent(wrong -> requireStatus(wrong, 200));
            }
        }

        /** Returns whether the node has answered. */
        boolean read(String method, String key) {
            KeyHistory.Open open = begin(key);
            Optional<Response> response = send(method, BUCKET, key, "", NO_BODY);
            response.ifPresent(answer -> {
                requireStatus(answer, 200, 404);
                String value = answer.header("ETag", ABSENT).replace("\"", "");
                if (method.equals("GET") && answer.status() == 200) {
                    assertThat(DigestUtils.md5DigestAsHex(answer.http().body()))
                            .as("the content of " + key)
                            .isEqualTo(value);
                }
                open.end(Step.read(value));
                seen.put(key, value);
            });
            return response.isPresent();
        }

        /** A snapshot must contain everything that was acknowledged before it was requested. */
        private void readSnapshot() {
            String name = prefix + Long.toHexString(random.nextLong());
            byte[] fields = JsonMapper.shared().writeValueAsBytes(Map.of("name", name));
            Map<String, KeyHistory.Open> reads = beginAll();
            send("POST", BUCKET, "", "anvil-history=CreateSnapshot", fields).ifPresent(created -> {
                requireStatus(created, 200);
                list(BUCKET + "--at-" + name, reads);
                send("POST", BUCKET, "", "anvil-history=DeleteSnapshot", fields)
                        .ifPresent(deleted -> requireStatus(deleted, 200));
            });
        }

        /** A listing counts as a read of each key. */
        private void list(String bucket, Map<String, KeyHistory.Open> reads) {
            send("GET", bucket, "", "list-type=2&prefix=" + prefix, NO_BODY).ifPresent(answer -> {
                requireStatus(answer, 200);
                Map<String, String> listed = LISTED.matcher(answer.text())
                        .results()
                        .collect(Collectors.toMap(entry -> entry.group(1), entry -> entry.group(2)));
                reads.forEach((key, open) -> open.end(Step.read(listed.getOrDefault(key, ABSENT))));
            });
        }

        /** Returns empty if the node is unavailable or full. */
        private Optional<Response> send(
                String method, String bucket, String key, String query, byte[] body, String... headers) {
            try {
                Response response = requests.send(method, bucket, key, query, body, headers);
                if (response.status() != 503 && response.status() != 507) {
                    answered.incrementAndGet();
                    return Optional.of(response);
                }
            } catch (IOException _) {
                // The node is down, or it hangs.
            }
            LockSupport.parkNanos(BACKOFF.toNanos());
            return Optional.empty();
        }

        private static void requireStatus(Response response, Integer... allowed) {
            if (!List.of(allowed).contains(response.status())) {
                throw new AssertionError(Instant.now() + " " + response.http() + " " + response.text());
            }
        }

        @Override
        public void close() {
            requests.close();
        }
    }
}
