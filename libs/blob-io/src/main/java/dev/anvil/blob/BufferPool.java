package dev.anvil.blob;

import dev.anvil.runtime.memory.DirectBufferPool;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A pool of byte arrays, because allocating, clearing and collecting new ones costs as much as the erasure coding.
 * Sizes are rounded up to limit their number. An array that is never returned is simply garbage collected.
 *
 * <p>Writes need other sizes than reads. If the pool is full, arrays of the size that was unused for the longest time
 * are dropped.
 */
public final class BufferPool {
    private static final int MIN_SIZE = 4 * 1024;
    private static final int SIZE_STEP = 64 * 1024;

    private final @Nullable DirectBufferPool direct;
    private volatile long maxKeptBytes;
    private final AtomicLong keptBytes = new AtomicLong();
    private final AtomicLong clock = new AtomicLong();
    private final Map<Integer, SizeClass> sizeClasses = new ConcurrentHashMap<>();

    /** The pooled arrays of one size. */
    private static final class SizeClass {
        private final Queue<byte[]> arrays = new ConcurrentLinkedQueue<>();
        private volatile long lastUsed;
    }

    public BufferPool(long maxKeptBytes) {
        this(maxKeptBytes, null);
    }

    /** @param direct provides the memory for {@link #acquireForSocket} */
    public BufferPool(long maxKeptBytes, @Nullable DirectBufferPool direct) {
        this.maxKeptBytes = maxKeptBytes;
        this.direct = direct;
    }

    /** Returns bytes outside of the heap if there is room, because sockets and TLS would copy an array. */
    public PooledBytes acquireForSocket(int length) {
        if (direct != null) {
            DirectBufferPool.PooledBuffer pooled = direct.newBuffer();
            ByteBuffer bytes = pooled.tryTake(length);
            if (bytes != null) {
                return PooledBytes.of(bytes, pooled::close);
            }
        }
        return PooledBytes.of(acquire(length), length, this);
    }

    /** Returns an array of at least this length. Its content is undefined. */
    public byte[] acquire(int length) {
        int size = sizeFor(length);
        SizeClass sizeClass = sizeClass(size);
        sizeClass.lastUsed = clock.incrementAndGet();
        byte[] array = sizeClass.arrays.poll();
        if (array == null) {
            return new byte[size];
        }
        keptBytes.addAndGet(-size);
        return array;
    }

    /** Returns an array to the pool. The caller must not use it any more. */
    public void release(byte[] array) {
        if (array.length != sizeFor(array.length)) {
            return;
        }
        SizeClass sizeClass = sizeClass(array.length);
        boolean fits = keptBytes.addAndGet(array.length) <= maxKeptBytes;
        while (!fits && evictOtherSize(sizeClass)) {
            fits = keptBytes.get() <= maxKeptBytes;
        }
        if (fits) {
            sizeClass.arrays.add(array);
        } else {
            keptBytes.addAndGet(-array.length);
        }
    }

    /** Changes how many bytes the pool keeps, and drops the arrays beyond it. */
    public void limitTo(long bytes) {
        maxKeptBytes = bytes;
        for (SizeClass sizeClass : sizeClasses.values()) {
            boolean dropped = true;
            while (dropped && keptBytes.get() > bytes) {
                dropped = drop(sizeClass);
            }
        }
    }

    public long keptBytes() {
        return keptBytes.get();
    }

    /**
     * Drops an array of the size that was unused for the longest time, unless that size is used more often than the
     * requested one.
     */
    private boolean evictOtherSize(SizeClass requested) {
        return sizeClasses.values().stream()
                .filter(sizeClass -> sizeClass.lastUsed < requested.lastUsed && !sizeClass.arrays.isEmpty())
                .min(Comparator.comparingLong(sizeClass -> sizeClass.lastUsed))
                .map(this::drop)
                .orElse(false);
    }

    private boolean drop(SizeClass sizeClass) {
        byte[] dropped = sizeClass.arrays.poll();
        if (dropped != null) {
            keptBytes.addAndGet(-dropped.length);
        }
        return dropped != null;
    }

    private SizeClass sizeClass(int size) {
        return sizeClasses.computeIfAbsent(size, _ -> new SizeClass());
    }

    private static int sizeFor(int length) {
        if (length <= MIN_SIZE) {
            return MIN_SIZE;
        }
        if (length <= SIZE_STEP) {
            return Integer.highestOneBit(length - 1) << 1;
        }
        return Math.multiplyExact(Math.ceilDiv(length, SIZE_STEP), SIZE_STEP);
    }
}
