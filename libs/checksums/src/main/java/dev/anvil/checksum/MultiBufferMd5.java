package dev.anvil.checksum;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the MD5 of several messages at the same time, one message per SIMD lane. The technique is known as
 * multi-buffer hashing, see <a href="https://github.com/intel/isa-l_crypto">isa-l_crypto</a>.
 *
 * <p>A thread submits a job: consecutive blocks of its message. The job waits until batching is stopped for its message
 * or until all lanes are in use; then it is due. One of the threads with a due job becomes the leader: it computes a
 * slice of every submitted job, adds newly submitted jobs between two slices, and hands the lead to another thread with
 * a due job when its own job is complete. A single message is therefore as fast as without batching, and with more
 * messages each one costs less. The number of lanes is also the limit for concurrent jobs: further threads wait for a
 * free lane.
 *
 * <p>No wake-up is lost: a thread first submits its job, or stops the batching, and then tries to lead; a leader first
 * gives up the lead and then looks for threads with a due job.
 */
final class MultiBufferMd5 {
    /** An instance computes on one core at a time, and the rest of an upload costs about three times as much. */
    private static final List<MultiBufferMd5> INSTANCES = Stream.generate(MultiBufferMd5::new)
            .limit(Math.ceilDiv(Runtime.getRuntime().availableProcessors(), 4))
            .toList();

    private static final AtomicInteger MESSAGES = new AtomicInteger();

    private static final int LANES = 16;
    /** The SIMD code takes less than twice as long as the code for one message. */
    private static final int MIN_SIMD_JOBS = 2;

    private static final int WORDS = 4;
    private static final byte[] EMPTY = new byte[0];
    /**
     * 16 KiB of each message: short enough that new jobs join quickly, long enough that the native call costs little.
     */
    private static final int SLICE_BLOCKS = 256;

    private final Queue<Job> submitted = new ConcurrentLinkedQueue<>();
    private final AtomicInteger submittedCount = new AtomicInteger();
    private final AtomicBoolean hasLeader = new AtomicBoolean();

    /** Accessed only by the leader. */
    private final List<Job> running = new ArrayList<>(LANES);

    private final int[] states = new int[WORDS * LANES];
    private final byte[][] messages = new byte[LANES][0];
    private final int[] offsets = new int[LANES];

    private static final class Job {
        private final Md5BatchingPolicy batching;
        private final int[] state;
        private final byte[] bytes;
        private final Thread owner = Thread.currentThread();
        private int offset;
        private int blocks;
        private boolean isRunning;
        private @Nullable Throwable failure;
        private volatile boolean done;

        Job(Md5BatchingPolicy batching, int[] state, byte[] bytes, int offset, int blocks) {
            this.batching = batching;
            this.state = state;
            this.bytes = bytes;
            this.offset = offset;
            this.blocks = blocks;
        }
    }

    static MultiBufferMd5 forNewMessage() {
        return INSTANCES.get(Math.floorMod(MESSAGES.getAndIncrement(), INSTANCES.size()));
    }

    /** Adds {@code blocks} blocks to the state and returns when they are computed. */
    void process(Md5BatchingPolicy batching, int[] state, byte[] bytes, int offset, int blocks) {
        Job own = new Job(batching, state, bytes, offset, blocks);
        batching.setOwner(own.owner);
        submitted.add(own);
        submittedCount.incrementAndGet();
        boolean interrupted = false;
        while (!own.done) {
            if (isDue(own) && hasLeader.compareAndSet(false, true)) {
                lead(own);
            } else {
                LockSupport.park(this);
                if (Thread.interrupted()) {
                    // A leader may be reading the array, so this method returns only when the job is complete. It
                    // no longer waits for other messages, though.
                    interrupted = true;
                    batching.stopBatching();
                }
            }
        }
        batching.setOwner(null);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (own.failure != null) {
            throw new IllegalStateException("cannot compute an MD5", own.failure);
        }
    }

    private boolean isDue(Job job) {
        return job.batching.isImmediate() || submittedCount.get() >= LANES;
    }

    private void lead(Job own) {
        try {
            collectJobs(LANES);
            while (!own.done) {
                processSlice();
                collectJobs(MIN_SIMD_JOBS);
            }
        } catch (RuntimeException | Error e) {
            // The owners of all jobs wait for this thread.
            for (Job job : running) {
                job.failure = e;
                complete(job);
            }
            running.clear();
        } finally {
            hasLeader.set(false);
        }
        for (Job candidate : submitted) {
            if (isDue(candidate)) {
                LockSupport.unpark(candidate.owner);
                return;
            }
        }
    }

    /**
     * Yields instead of waiting, so that threads that are ready to run can submit their jobs. With few cores they would
     * otherwise not run while this thread computes.
     */
    private void collectJobs(int wanted) {
        addSubmittedJobs();
        if (running.size() < wanted) {
            Thread.yield();
            addSubmittedJobs();
        }
    }

    private void addSubmittedJobs() {
        Iterator<Job> candidates = submitted.iterator();
        while (running.size() < LANES && candidates.hasNext()) {
            Job next = candidates.next();
            if (!next.isRunning) {
                next.isRunning = true;
                running.add(next);
            }
        }
    }

    private void processSlice() {
        int blocks = SLICE_BLOCKS;
        for (Job job : running) {
            blocks = Math.min(blocks, job.blocks);
        }
        if (running.size() < MIN_SIMD_JOBS) {
            for (Job job : running) {
                NativeChecksums.md5(job.state, job.bytes, job.offset, blocks);
            }
        } else {
            processInLanes(blocks);
        }
        for (Iterator<Job> iterator = running.iterator(); iterator.hasNext(); ) {
            Job job = iterator.next();
            job.offset += blocks * BatchedMd5.BLOCK_BYTES;
            job.blocks -= blocks;
            if (job.blocks == 0) {
                iterator.remove();
                complete(job);
            }
        }
    }

    private void complete(Job job) {
        submitted.remove(job);
        submittedCount.decrementAndGet();
        job.done = true;
        LockSupport.unpark(job.owner);
    }

    private void processInLanes(int blocks) {
        int count = running.size();
        for (int lane = 0; lane < count; lane++) {
            Job job = running.get(lane);
            messages[lane] = job.bytes;
            offsets[lane] = job.offset;
            for (int word = 0; word < WORDS; word++) {
                states[word * LANES + lane] = job.state[word];
            }
        }
        NativeChecksums.md5Lanes(states, messages, offsets, count, blocks);
        for (int lane = 0; lane < count; lane++) {
            int[] state = running.get(lane).state;
            messages[lane] = EMPTY;
            for (int word = 0; word < WORDS; word++) {
                state[word] = states[word * LANES + lane];
            }
        }
    }
}
