package dev.anvil.cli.output;

import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Displays the progress of transfers on one line of a terminal, with the speed of the last seconds and the time left.
 * It is redrawn by a timer, so that a transfer that stalls is visible as such. Thread-safe.
 */
public final class ProgressBar implements LongConsumer, AutoCloseable {
    private static final long REDRAW_MILLIS = 200;
    private static final int SAMPLES = 40;
    private static final int WIDTH = 16;

    /** A request takes about as long as the transfer of this many bytes. */
    private static final long BYTES_PER_ITEM = 64 << 10;

    private final StatusLine line = new StatusLine();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final String label;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long totalBytes;
    private long totalItems;
    private boolean totalKnown;
    private long transferred;
    private long resumed;
    private long items;

    private record Sample(long nanos, long bytes, long items) {}

    ProgressBar(String label) {
        this.label = HumanReadableText.escaped(label);
    }

    /** Shows the bar on a {@link StatusLine}. */
    public static ProgressBar start(String label) {
        ProgressBar bar = new ProgressBar(label);
        var _ = bar.timer.scheduleWithFixedDelay(bar::draw, 0, REDRAW_MILLIS, TimeUnit.MILLISECONDS);
        return bar;
    }

    /** Adds a file or an object to the total. */
    public synchronized void expect(long bytes) {
        totalBytes += bytes;
        totalItems++;
    }

    /** From now on the total does not grow, so that the time left can be estimated. */
    public synchronized void totalIsKnown() {
        totalKnown = true;
    }

    @Override
    public synchronized void accept(long bytes) {
        transferred += bytes;
    }

    /** Counts bytes that an earlier command has transferred. They do not affect the speed. */
    public synchronized void resume(long bytes) {
        resumed += bytes;
    }

    public synchronized void itemDone() {
        items++;
    }

    /** Lets a thread print lines that are not mixed with the bar. */
    public synchronized void above(Runnable print) {
        line.show("");
        print.run();
    }

    private synchronized void draw() {
        if (!timer.isShutdown()) {
            line.show(text(System.nanoTime()));
        }
    }

    synchronized String text(long nanos) {
        samples.addLast(new Sample(nanos, transferred, items));
        Sample oldest = samples.size() > SAMPLES ? samples.removeFirst() : samples.getFirst();
        double seconds = Math.max(1e-3, (nanos - oldest.nanos()) / 1e9);
        long bytes = transferred + resumed;
        long done = bytes + items * BYTES_PER_ITEM;
        long total = Math.max(done, totalBytes + totalItems * BYTES_PER_ITEM);

        StringBuilder text = new StringBuilder();
        if (totalKnown && total > 0) {
            int filled = (int) ((double) WIDTH * done / total);
            text.append('[').append(TextStyle.GOOD.on(StandardStream.ERR, "=".repeat(filled)));
            text.repeat(' ', WIDTH - filled)
                    .append("] ")
                    .append((int) (100.0 * done / total))
                    .append("%  ");
        }
        if (totalItems > 1) {
            text.append(items).append('/').append(totalItems).append("  ");
        }
        if (bytes > 0 || totalBytes > 0) {
            text.append(new HumanReadableBytes(bytes));
            text.append(totalKnown ? " of " + new HumanReadableBytes(totalBytes) : "")
                    .append("  ");
            text.append(new HumanReadableBytes((long) (Math.max(0, transferred - oldest.bytes()) / seconds)));
            text.append("/s  ");
        }
        long recent = transferred - oldest.bytes() + (items - oldest.items()) * BYTES_PER_ITEM;
        if (totalKnown && recent > 0) {
            long left = (long) Math.ceil((total - done) * seconds / recent);
            text.append(HumanReadableText.about(Duration.ofSeconds(left))).append(" left  ");
        }
        return text.append(label).toString();
    }

    @Override
    public synchronized void close() {
        timer.shutdownNow();
        line.close();
    }
}
