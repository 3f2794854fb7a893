package dev.anvil.runtime.background;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A queue with many producers and one consumer, which waits with a timeout. It does the same as a {@code BlockingQueue}
 * at a fraction of the cost for virtual threads, because it uses {@link CoarseTimer} for the timeout.
 */
public final class SingleConsumerQueue<T> {
    private final CoarseTimer timer = CoarseTimer.instance();
    private final Queue<T> queue = new ConcurrentLinkedQueue<>();
    private volatile @Nullable Thread waitingThread;

    public void add(T element) {
        queue.add(element);
        Thread consumer = waitingThread;
        if (consumer != null) {
            LockSupport.unpark(consumer);
        }
    }

    /** Returns null if nothing arrives in time. The timeout may expire some milliseconds late. */
    public @Nullable T poll(long nanos) throws InterruptedException {
        T element = queue.poll();
        if (element != null || nanos <= 0) {
            return element;
        }
        CoarseTimer.Alarm alarm = new CoarseTimer.Alarm(Thread.currentThread(), System.nanoTime() + nanos);
        waitingThread = Thread.currentThread();
        timer.add(alarm);
        try {
            while (true) {
                element = queue.poll();
                if (element != null || alarm.isDue(System.nanoTime())) {
                    return element;
                }
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                LockSupport.park(this);
            }
        } finally {
            timer.remove(alarm);
            waitingThread = null;
        }
    }

    /** Waits without a timeout. */
    public T take() throws InterruptedException {
        waitingThread = Thread.currentThread();
        try {
            T element = queue.poll();
            for (; element == null; element = queue.poll()) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                LockSupport.park(this);
            }
            return element;
        } finally {
            waitingThread = null;
        }
    }

    /** Returns null if the queue is empty. */
    public @Nullable T poll() {
        return queue.poll();
    }
}
