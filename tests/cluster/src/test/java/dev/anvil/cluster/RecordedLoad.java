package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.testkit.Suite;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.AccessKey;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.Tag;

/**
 * Clients that change objects, versions, snapshots, buckets, users and settings, and record what was acknowledged. They
 * keep their first address and credentials, which must therefore survive every recovery.
 */
final class RecordedLoad implements AutoCloseable {
    private static final int CLIENTS = 4;
    private static final int KEYS_PER_CLIENT = 300;
    private static final String ABSENT = "absent";
    private static final String VERSIONED = "versioned";
    private static final Duration BACKOFF = Duration.ofMillis(200);
    private static final String READ_EVERYTHING = """
            {"Statement": {"Effect": "Allow", "Action": "s3:Get*", "Resource": "*"}}""";

    /** Something that the store must remember, and how to read it. */
    private static final class Fact {
        private final String name;
        private final Supplier<String> reader;
        private String acknowledged;

        /** The value of a change that has failed. It can still take effect, so no further change may follow. */
        private @Nullable String unanswered;

        Fact(String name, String acknowledged, Supplier<String> reader) {
            this.name = name;
            this.acknowledged = acknowledged;
            this.reader = reader;
        }

        void change(String value, Runnable request) {
            unanswered = value;
            request.run();
            acknowledged = value;
            unanswered = null;
        }

        Optional<String> violation() {
            String found;
            try {
                found = reader.get();
            } catch (RuntimeException e) {
                found = e.toString();
            }
            if (found.equals(unanswered)) {
                // A change that was read once must stay, like an acknowledged one.
                acknowledged = found;
            }
            return found.equals(acknowledged)
                    ? Optional.empty()
                    : Optional.of(name + " must be " + acknowledged + ", but is " + found);
        }
    }

    /** The connections to one node. */
    private record Gateway(S3Client writer, S3Client reader, IamClient iam, SignedRequests requests) {
        static Gateway of(ClusterNode node) {
            IamClient iam = IamClient.builder()
                    .endpointOverride(node.s3Endpoint())
                    .region(Region.of(node.region()))
                    .credentialsProvider(node.keys().provider())
                    .httpClientBuilder(UrlConnectionHttpClient.builder())
                    .overrideConfiguration(c -> c.retryStrategy(DefaultRetryStrategy.doNotRetry()))
                    .build();
            return new Gateway(ClientWithoutRetries.of(node), node.client(), iam, new SignedRequests(node));
        }

        void close() {
            try (writer;
                    reader;
                    iam) {
                requests.close();
            }
        }
    }

    private final Supplier<ClusterNode> nodes;
    private final Duration pause;
    private final Map<ClusterNode, Gateway> gateways = new ConcurrentHashMap<>();
    private final List<Client> clients;
    private final Queue<Fact> facts = new ConcurrentLinkedQueue<>();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private List<CompletableFuture<Void>> threads = List.of();
    private @Nullable FollowedBucket followed;
    private volatile boolean running;
    private volatile String lastFailure = "none";

    /**
     * @param nodes chooses the node for each request
     * @param pause of each client between its changes
     */
    RecordedLoad(Supplier<ClusterNode> nodes, Random random, Duration pause) {
        this.nodes = nodes;
        this.pause = pause;
        reader().createBucket(b -> b.bucket(VERSIONED));
        reader().putBucketVersioning(b ->
                b.bucket(VERSIONED).versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED)));
        clients = IntStream.range(0, CLIENTS)
                .mapToObj(i -> new Client("client-" + i, new Random(random.nextLong())))
                .toList();
    }

    /** Adds a {@link FollowedBucket} before the start. */
    RecordedLoad withChangeFeed() {
        followed = new FollowedBucket(this::writer, () -> gateway().requests());
        return this;
    }

    void start() {
        if (!running) {
            running = true;
            List<Runnable> work = new ArrayList<>();
            clients.forEach(client -> work.add(client::work));
            FollowedBucket bucket = followed;
            if (bucket != null) {
                work.add(() -> follow(bucket));
            }
            threads = work.stream()
                    .map(each -> CompletableFuture.runAsync(each, Thread::startVirtualThread))
                    .toList();
        }
    }

    private void follow(FollowedBucket bucket) {
        while (running) {
            try {
                bucket.follow(1);
            } catch (UncheckedIOException e) {
                lastFailure = e.toString();
                LockSupport.parkNanos(BACKOFF.toNanos());
            }
        }
    }

    /** Starts the clients if necessary, and leaves them running. */
    void awaitChanges(int count) {
        int target = acknowledged.get() + count;
        start();
        Waiting.until(
                count + " more changes are acknowledged",
                Duration.ofSeconds(30),
                () -> acknowledged.get() >= target || threads.stream().anyMatch(CompletableFuture::isDone));
        if (threads.stream().anyMatch(CompletableFuture::isDone)) {
            // This throws the failure that has ended the client.
            stop();
        }
    }

    int acknowledged() {
        return acknowledged.get();
    }

    void awaitFailure() {
        int before = failed.get();
        await("a change fails").until(() -> failed.get() > before);
    }

    void stop() {
        running = false;
        List<CompletableFuture<Void>> ending = threads;
        threads = List.of();
        ending.forEach(CompletableFuture::join);
    }

    /** Stops the clients, and returns all differences between the store and what it has acknowledged. */
    List<String> violations() {
        stop();
        if (followed != null) {
            followed.requireCompleteFeed();
        }
        return List.copyOf(facts).parallelStream()
                .flatMap(fact -> fact.violation().stream())
                .toList();
    }

    @Override
    public String toString() {
        return "%s changes acknowledged, %d facts, %s changes failed (the last: %s)"
                .formatted(acknowledged, facts.size(), failed, lastFailure);
    }

    @Override
    public void close() {
        try {
            stop();
        } finally {
            gateways.values().forEach(Gateway::close);
        }
    }

    private Gateway gateway() {
        return gateways.computeIfAbsent(nodes.get(), Gateway::of);
    }

    private S3Client writer() {
        return gateway().writer();
    }

    private S3Client reader() {
        return gateway().reader();
    }

    private Fact record(String name, String value, Supplier<String> read) {
        Fact fact = new Fact(name, value, read);
        facts.add(fact);
        return fact;
    }

    private String read(String bucket, String key, @Nullable String version) {
        try {
            return describe(
                    reader().getObjectAsBytes(b -> b.bucket(bucket).key(key).versionId(version))
                            .asByteArrayUnsafe());
        } catch (NoSuchKeyException _) {
            return ABSENT;
        }
    }

    private static String describe(byte[] content) {
        return content.length + " bytes with the hash " + Arrays.hashCode(content);
    }

    /** Sends one request at a time, to a bucket of its own. */
    private final class Client {
        private static final int MIN_PART_BYTES = 5 << 20;
        private static final int CYCLE = 200;

        private final String bucket;
        private final Random random;

        /** The objects, whose names are their keys. */
        private final Map<Integer, Fact> objects = new HashMap<>();

        private @Nullable Fact setting;
        private int step;

        Client(String bucket, Random random) {
            this.bucket = bucket;
            this.random = random;
            reader().createBucket(b -> b.bucket(bucket));
        }

        void work() {
            while (running) {
                try {
                    change(bucket + "-" + ++step);
                    acknowledged.incrementAndGet();
                    changeFollowedBucket();
                    LockSupport.parkNanos(pause.toNanos());
                } catch (AwsServiceException | SdkClientException | UncheckedIOException | StatusRuntimeException e) {
                    if (e instanceof AwsServiceException refusal && refusal.statusCode() < 500) {
                        throw e;
                    }
                    failed.incrementAndGet();
                    lastFailure = e.toString();
                    LockSupport.parkNanos(BACKOFF.toNanos());
                }
            }
        }

        private void changeFollowedBucket() {
            if (followed != null && step % 30 == 7) {
                followed.restore();
            } else if (followed != null && step % 3 == 0) {
                followed.write(random);
            }
        }

        /** The rare kinds have fixed places, so that a short run has all of them. */
        private void change(String name) {
            switch (step % CYCLE) {
                case 5 -> createUser(name);
                case 10 -> createBucket(name);
                case 15 -> changeSetting(name);
                case 20 -> createSnapshot(name);
                case 25 ->
                    upload(
                            object(name),
                            step < CYCLE ? RandomBytes.of(random.nextLong(), MIN_PART_BYTES + 1) : content());
                default -> {
                    switch (random.nextInt(10)) {
                        case 0 -> putVersion();
                        case 1 -> upload(object(name), content());
                        case 2, 3 -> delete(object(name));
                        default -> put(object(name));
                    }
                }
            }
        }

        private Fact object(String newKey) {
            return objects.compute(
                    random.nextInt(Math.min(step, KEYS_PER_CLIENT)),
                    (_, known) -> known != null && known.unanswered == null
                            ? known
                            : record(newKey, ABSENT, () -> read(bucket, newKey, null)));
        }

        /** Small objects are stored as copies, larger ones with parity. */
        private byte[] content() {
            return RandomBytes.of(
                    random.nextLong(),
                    random.nextInt(3) > 0 ? random.nextInt(1, 4_000) : random.nextInt(66_000, 150_000));
        }

        private void put(Fact object) {
            byte[] content = content();
            ServerSideEncryption encryption = random.nextInt(4) == 0 ? ServerSideEncryption.AES256 : null;
            object.change(
                    describe(content),
                    () -> writer().putObject(
                                    b -> b.bucket(bucket).key(object.name).serverSideEncryption(encryption),
                                    RequestBody.fromBytes(content)));
        }

        private void delete(Fact object) {
            object.change(
                    ABSENT, () -> writer().deleteObject(b -> b.bucket(bucket).key(object.name)));
        }

        private void upload(Fact object, byte[] content) {
            String upload = writer().createMultipartUpload(b -> b.bucket(bucket).key(object.name))
                    .uploadId();
            List<CompletedPart> parts = new ArrayList<>();
            for (int start = 0; start < content.length; start += MIN_PART_BYTES) {
                int number = parts.size() + 1;
                byte[] part = Arrays.copyOfRange(content, start, Math.min(content.length, start + MIN_PART_BYTES));
                String etag = writer().uploadPart(
                                b -> b.bucket(bucket)
                                        .key(object.name)
                                        .uploadId(upload)
                                        .partNumber(number),
                                RequestBody.fromBytes(part))
                        .eTag();
                parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
            }
            object.change(
                    describe(content),
                    () -> writer().completeMultipartUpload(b ->
                            b.bucket(bucket).key(object.name).uploadId(upload).multipartUpload(u -> u.parts(parts))));
        }

        private void putVersion() {
            byte[] content = content();
            String version = writer().putObject(b -> b.bucket(VERSIONED).key(bucket), RequestBody.fromBytes(content))
                    .versionId();
            record("the version " + version, describe(content), () -> read(VERSIONED, bucket, version));
        }

        private void createSnapshot(String name) {
            try {
                SignedRequests.Response response =
                        gateway().requests().call(bucket, "CreateSnapshot", Map.of("name", name));
                if (response.status() >= 500) {
                    throw new IOException(response.text());
                }
                assertThat(response.status()).as(response.text()).isEqualTo(200);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            objects.values().stream()
                    .filter(object -> object.unanswered == null)
                    .limit(20)
                    .forEach(object -> record(
                            object.name + " in the snapshot " + name,
                            object.acknowledged,
                            () -> read(bucket + "--at-" + name, object.name, null)));
        }

        private void createBucket(String name) {
            writer().createBucket(b -> b.bucket(name));
            Tag tag = Tag.builder().key("name").value(name).build();
            writer().putBucketTagging(b -> b.bucket(name).tagging(t -> t.tagSet(tag)));
            record(
                    "the tag of the bucket " + name,
                    name,
                    () -> reader().getBucketTagging(b -> b.bucket(name))
                            .tagSet()
                            .getFirst()
                            .value());
        }

        private void createUser(String name) {
            gateway().iam().createUser(b -> b.userName(name));
            gateway()
                    .iam()
                    .putUserPolicy(b -> b.userName(name).policyName("read").policyDocument(READ_EVERYTHING));
            AccessKey key =
                    gateway().iam().createAccessKey(b -> b.userName(name)).accessKey();
            Suite.Keys keys = new Suite.Keys(key.accessKeyId(), key.secretAccessKey());
            record(
                    "the versioning that the user " + name + " reads",
                    "Enabled",
                    () -> reader().getBucketVersioning(b -> b.bucket(VERSIONED)
                                    .overrideConfiguration(c -> c.credentialsProvider(keys.provider())))
                            .statusAsString());
        }

        private void changeSetting(String name) {
            if (setting == null || setting.unanswered != null) {
                String webhook = "webhook/" + name;
                setting = record(
                        webhook,
                        ABSENT,
                        () -> nodes
                                .get()
                                .administration()
                                .settings()
                                .listSettings(ListSettingsRequest.getDefaultInstance())
                                .getSettingsList()
                                .stream()
                                .filter(stored -> stored.getName().equals(webhook))
                                .map(stored ->
                                        String.valueOf(stored.getFieldsMap().get("url")))
                                .findAny()
                                .orElse(ABSENT));
            }
            String webhook = setting.name;
            String url = "http://127.0.0.1:1/" + name;
            setting.change(
                    url,
                    () -> nodes.get()
                            .administration()
                            .settings()
                            .putSetting(PutSettingRequest.newBuilder()
                                    .setSetting(Setting.newBuilder()
                                            .setName(webhook)
                                            .putAllFields(Map.of("url", url)))
                                    .build()));
        }
    }
}
