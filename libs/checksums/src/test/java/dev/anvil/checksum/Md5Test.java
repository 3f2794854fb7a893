package dev.anvil.checksum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@RunsIn(Level.CI)
class Md5Test {
    @BeforeEach
    void needsTheNativeCode() {
        assumeTrue(NativeChecksums.AVAILABLE, NativeChecksums::reason);
    }

    @Test
    void matchesTheJdkForAllLengthsAroundABlock() throws Exception {
        for (int length = 0; length <= 260; length++) {
            byte[] bytes = bytes(length, length);
            Md5 md5 = new BatchedMd5(new MultiBufferMd5());
            md5.update(bytes, 0, length);
            assertThat(md5.digest()).as("of %d bytes", length).isEqualTo(ofTheJdk(bytes));
        }
    }

    /** Fewer, as many and more messages than lanes. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 15, 16, 17, 40})
    void concurrentMessagesAreIndependent(int threads) throws Exception {
        long seed = Seed.value();
        MultiBufferMd5 hasher = new MultiBufferMd5();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> results = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                SplittableRandom random = new SplittableRandom(seed + i);
                results.add(executor.submit(() -> isRight(hasher, random)));
            }
            for (Future<Boolean> result : results) {
                assertThat(result.get()).as("seed %d", seed).isTrue();
            }
        }
    }

    private static boolean isRight(MultiBufferMd5 hasher, SplittableRandom random) throws Exception {
        byte[] bytes = bytes(random.nextInt(3_000_000), random.nextLong());
        Md5 md5 = new BatchedMd5(hasher);
        for (int at = 0; at < bytes.length; ) {
            int count = Math.min(bytes.length - at, 1 + random.nextInt(300_000));
            md5.update(bytes, at, count);
            at += count;
        }
        return MessageDigest.isEqual(md5.digest(), ofTheJdk(bytes));
    }

    @Test
    void interruptedThreadCompletesItsUpdateAndStaysInterrupted() throws Exception {
        byte[] bytes = bytes(4 << 20, 7);
        MultiBufferMd5 hasher = new MultiBufferMd5();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> results = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                results.add(executor.submit(() -> {
                    Thread.currentThread().interrupt();
                    Md5 md5 = new BatchedMd5(hasher);
                    md5.update(bytes, 0, bytes.length);
                    return Thread.interrupted() && MessageDigest.isEqual(md5.digest(), ofTheJdk(bytes));
                }));
            }
            for (Future<Boolean> result : results) {
                assertThat(result.get()).isTrue();
            }
        }
    }

    @Test
    void delayedUpdateWaitsUntilBatchingStops() throws Exception {
        assertDigestsAfter((md5, _) -> md5.stopBatching());
    }

    @Test
    void interruptEndsTheDelay() throws Exception {
        assertDigestsAfter((_, digesting) -> digesting.interrupt());
    }

    private static void assertDigestsAfter(BiConsumer<Md5, Thread> push) throws Exception {
        byte[] bytes = bytes(1 << 20, 11);
        Md5 md5 = new BatchedMd5(new MultiBufferMd5());
        md5.allowBatching();
        Thread digesting = Thread.startVirtualThread(() -> md5.update(bytes, 0, bytes.length));
        awaitRest(digesting);
        push.accept(md5, digesting);
        assertThat(digesting.join(Duration.ofSeconds(30))).isTrue();
        assertThat(md5.digest()).isEqualTo(ofTheJdk(bytes));
    }

    @Test
    void delayedUpdateIsComputedTogetherWithAnUrgentOne() throws Exception {
        byte[] bytes = bytes(1 << 20, 12);
        MultiBufferMd5 hasher = new MultiBufferMd5();
        Md5 resting = new BatchedMd5(hasher);
        resting.allowBatching();
        Thread digesting = Thread.startVirtualThread(() -> resting.update(bytes, 0, bytes.length));
        awaitRest(digesting);
        Md5 pressed = new BatchedMd5(hasher);
        pressed.update(bytes, 0, bytes.length);
        assertThat(digesting.join(Duration.ofSeconds(30))).isTrue();
        assertThat(resting.digest()).isEqualTo(pressed.digest()).isEqualTo(ofTheJdk(bytes));
    }

    /** A state without words cannot be used, so the thread that computes both messages fails. */
    @Test
    void failureReleasesTheThreadsOfAllMessages() throws Exception {
        byte[] bytes = bytes(1 << 20, 14);
        MultiBufferMd5 hasher = new MultiBufferMd5();
        Md5 resting = new BatchedMd5(hasher);
        resting.allowBatching();
        AtomicReference<Throwable> failure = new AtomicReference<>();
        Thread digesting = Thread.ofVirtual()
                .uncaughtExceptionHandler((_, e) -> failure.set(e))
                .start(() -> resting.update(bytes, 0, bytes.length));
        awaitRest(digesting);

        assertThatThrownBy(() -> hasher.process(new Md5BatchingPolicy(), new int[0], bytes, 0, 256))
                .hasRootCauseInstanceOf(ArrayIndexOutOfBoundsException.class);

        assertThat(digesting.join(Duration.ofSeconds(30))).isTrue();
        assertThat(failure.get()).hasRootCauseInstanceOf(ArrayIndexOutOfBoundsException.class);
        Md5 next = new BatchedMd5(hasher);
        next.update(bytes, 0, bytes.length);
        assertThat(next.digest()).isEqualTo(ofTheJdk(bytes));
    }

    @Test
    void updatesStartWhenAllLanesAreInUse() throws Exception {
        byte[] bytes = bytes(1 << 20, 13);
        MultiBufferMd5 hasher = new MultiBufferMd5();
        List<Md5> messages =
                Stream.generate(() -> (Md5) new BatchedMd5(hasher)).limit(16).toList();
        List<Thread> threads = new ArrayList<>();
        for (Md5 message : messages) {
            message.allowBatching();
            threads.add(Thread.startVirtualThread(() -> message.update(bytes, 0, bytes.length)));
        }
        for (Thread thread : threads) {
            assertThat(thread.join(Duration.ofSeconds(30))).isTrue();
        }
        byte[] expected = ofTheJdk(bytes);
        assertThat(messages).allSatisfy(message -> assertThat(message.digest()).isEqualTo(expected));
    }

    /** Digests are requested at random times, while other threads start and finish messages. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 17})
    void delayIsLimited(int threads) throws Exception {
        long seed = Seed.value();
        MultiBufferMd5 hasher = new MultiBufferMd5();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> results = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                SplittableRandom random = new SplittableRandom(seed + i);
                results.add(executor.submit(() -> isRightWhenPressed(hasher, random, executor)));
            }
            for (Future<Boolean> result : results) {
                assertThat(result.get(2, TimeUnit.MINUTES)).as("seed %d", seed).isTrue();
            }
        }
    }

    private static boolean isRightWhenPressed(MultiBufferMd5 hasher, SplittableRandom random, ExecutorService executor)
            throws Exception {
        int updateBytes = 32 << 10;
        byte[] bytes = bytes(500 * updateBytes, random.nextLong());
        Md5 md5 = new BatchedMd5(hasher);
        for (int at = 0; at < bytes.length; at += updateBytes) {
            md5.allowBatching();
            Future<?> pressing = executor.submit(md5::stopBatching);
            md5.update(bytes, at, updateBytes);
            pressing.get();
        }
        return MessageDigest.isEqual(md5.digest(), ofTheJdk(bytes));
    }

    private static void awaitRest(Thread thread) {
        await().until(() -> thread.getState() == Thread.State.WAITING);
    }

    private static byte[] bytes(int length, long seed) {
        byte[] bytes = new byte[length];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    private static byte[] ofTheJdk(byte[] bytes) throws Exception {
        return MessageDigest.getInstance("MD5").digest(bytes);
    }
}
