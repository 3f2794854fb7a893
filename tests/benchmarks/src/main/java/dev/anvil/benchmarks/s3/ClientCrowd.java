package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Many clients at once. Each has one connection, and never repeats a request. */
final class ClientCrowd {
    static final String SMALL_KEY = "small";
    static final String LARGE_KEY = "large";

    /** The part of a download that is left after the slow time. It does not fit into the buffers of the kernel. */
    static final int REMAINING_BYTES = 6 << 20;

    /** Idle clients take turns, because their requests would otherwise be a burst. */
    private static final int ACTIVE_IDLE_CLIENTS = 8;

    private static final int SMALL_BUFFER_BYTES = 8 << 10;

    enum Kind {
        BURST,
        IDLE,
        DOWNLOAD,
        UPLOAD
    }

    private final S3Session session;
    private final Kind kind;
    private final Duration duration;
    private final byte[] upload;
    private final CountDownLatch arrived;
    private final Semaphore turns = new Semaphore(ACTIVE_IDLE_CLIENTS);
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final Histogram burstMicros = new ConcurrentHistogram(3);
    private final LongAdder served = new LongAdder();
    private final AtomicReference<String> firstFailure = new AtomicReference<>("");

    /** @param duration how long the clients are idle or slow */
    ClientCrowd(S3Session session, Kind kind, int size, Duration duration) {
        this.session = session;
        this.kind = kind;
        this.duration = duration;
        this.upload = WorkloadRunner.content(slowBytes(duration));
        this.arrived = new CountDownLatch(size);
        IntStream.range(0, size).forEach(number -> clients.execute(() -> run(number)));
        clients.shutdown();
    }

    static int slowBytes(Duration duration) {
        return Math.toIntExact(SlowSocket.BYTES_PER_SECOND * duration.toMillis() / 1_000);
    }

    private void run(int number) {
        try {
            switch (kind) {
                case BURST, IDLE -> request();
                case DOWNLOAD -> transfer("GET", LARGE_KEY, null);
                case UPLOAD -> transfer("PUT", "upload-" + number, upload);
            }
            served.increment();
        } catch (IOException | InterruptedException e) {
            firstFailure.compareAndSet("", e.toString());
        }
    }

    private void request() throws IOException, InterruptedException {
        try (Socket socket = new Socket()) {
            HttpConnection connection = arrive(socket);
            arrived.await();
            if (kind == Kind.BURST) {
                // Otherwise the store could still have many of the connections in the backlog of the kernel.
                Thread.sleep(duration.dividedBy(8));
                long began = System.nanoTime();
                session.sendOn(connection, "GET", SMALL_KEY, null);
                burstMicros.recordValue((System.nanoTime() - began) / 1_000);
                return;
            }
            Thread.sleep(duration);
            turns.acquire();
            try {
                session.sendOn(connection, "HEAD", SMALL_KEY, null);
            } finally {
                turns.release();
            }
        }
    }

    private HttpConnection arrive(Socket socket) throws IOException, InterruptedException {
        turns.acquire();
        try {
            HttpConnection connection = session.connect(socket, SMALL_BUFFER_BYTES);
            if (kind == Kind.IDLE) {
                session.sendOn(connection, "HEAD", SMALL_KEY, null);
            }
            return connection;
        } finally {
            turns.release();
            arrived.countDown();
        }
    }

    /** A download ends at full speed, because the buffers of the kernel would hide that it has been aborted. */
    private void transfer(String method, String key, byte @Nullable [] body) throws IOException {
        arrived.countDown();
        try (SlowSocket socket = new SlowSocket(duration)) {
            session.sendOn(session.connect(socket, SlowSocket.BUFFER_BYTES), method, key, body);
            if (!socket.hasKeptUp()) {
                throw new IOException("the transfer had less than half of its rate");
            }
        }
    }

    void awaitArrival() throws InterruptedException {
        arrived.await();
    }

    boolean awaitEnd(Duration time) throws InterruptedException {
        return clients.awaitTermination(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Interrupts the remaining clients, which closes their connections. */
    void disperse() {
        clients.shutdownNow();
        clients.close();
        while (arrived.getCount() > 0) {
            arrived.countDown();
        }
    }

    long served() {
        return served.sum();
    }

    Histogram burstMicros() {
        return burstMicros;
    }

    String firstFailure() {
        return String.valueOf(firstFailure.get());
    }
}
