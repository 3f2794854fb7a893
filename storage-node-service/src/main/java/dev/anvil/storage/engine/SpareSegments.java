package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.ZeroFiller;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Preallocated files that are ready to become segments: files of dead segments, or files of zeros. Syncing a file that
 * has grown requires a commit of the file system's journal, which costs seven times as much as syncing overwritten
 * bytes. Records that remain in a reused file are invalid in the new segment, because its salt differs.
 *
 * <p>Thread-safe.
 */
final class SpareSegments {
    private static final String PREFIX = "spare-";

    /**
     * One file to take and one in preparation: a fast drive with small records fills a segment in a tenth of a second.
     */
    private static final int MAX_SPARES = 2;

    /** Spare files are kept only while there is free space for at least this many segments. */
    private static final int MIN_FREE_SEGMENTS = 16;

    /** @param used whether the file may contain records of an earlier segment */
    private record Spare(String name, long bytes, boolean used) {}

    /** A spare file that has become a segment, and whether it may contain records of an earlier one. */
    record TakenFile(DriveFile file, boolean used) {}

    private final DriveDirectory directory;
    private final long fileBytes;
    private final long reserveBytes;

    private final Deque<Spare> ready = new ArrayDeque<>();
    private long lastNumber;
    private boolean requested;
    private boolean closed;

    SpareSegments(DriveDirectory directory, long fileBytes, long reserveBytes) {
        this.directory = directory;
        this.fileBytes = fileBytes;
        this.reserveBytes = reserveBytes;
    }

    /** Takes over the files that an earlier process left. */
    void adopt(List<String> names, ReadErrorClassifier readErrors) throws IOException {
        // A killed process may not have made its last renames durable.
        directory.syncDirectory();
        for (String name : names) {
            long number = numberOf(name);
            if (number > 0) {
                reserveNumber(number);
                try (DriveFile file = readErrors.openUnlessDamaged(name)) {
                    if (file != null) {
                        add(new Spare(name, file.size(), true));
                    }
                }
            }
        }
    }

    /**
     * Renames a spare file to a segment that starts with the given bytes. The name is durable after the next
     * {@link DriveDirectory#syncDirectory()}. Returns null if there is no spare file.
     */
    @Nullable
    TakenFile renameTo(String name, ByteBuffer beginning) throws IOException {
        Spare spare = take();
        if (spare == null) {
            return null;
        }
        DriveFile file = directory.reopen(spare.name);
        try {
            file.write(0, beginning);
            // Synced before the rename, so that a file with the name of a segment always starts with a valid header.
            file.sync();
            directory.rename(spare.name, name);
            return new TakenFile(file, spare.used);
        } catch (IOException e) {
            file.close();
            // Otherwise the file would stay with its content, unknown to this pool.
            directory.delete(spare.name);
            directory.syncDirectory();
            throw e;
        }
    }

    /** Returns whether there is a use for another spare file, and enough free space. */
    boolean canKeepMore() throws IOException {
        return isShort() && !isSpaceLow();
    }

    /** Keeps a file that has no readers any more. When this method returns, the removal of its old name is durable. */
    void keep(String name, long bytes) throws IOException {
        Spare spare = new Spare(nextName(), bytes, true);
        directory.rename(name, spare.name);
        directory.syncDirectory();
        // The file must not be offered earlier: after a power failure it could have its old name again.
        add(spare);
    }

    /**
     * Creates a spare file at once, by reserving space instead of writing zeros. Syncing writes to such a file requires
     * a commit of the journal, so it is for large records, which need few syncs.
     */
    boolean allocate() throws IOException {
        Spare spare = new Spare(nextName(), fileBytes, false);
        boolean allocated = canKeepMore() && directory.allocate(spare.name, spare.bytes);
        if (allocated) {
            add(spare);
        }
        return allocated;
    }

    /** Requests the preparation of another file. */
    synchronized void request() {
        if (!requested && isShort()) {
            requested = true;
            notifyAll();
        }
    }

    /** Waits for a request. Returns false if {@link #close()} was called. */
    synchronized boolean awaitRequest() throws InterruptedException {
        while (!requested && !closed) {
            wait();
        }
        return !closed;
    }

    /** Prepares the requested file, if there is a request. Writes a whole segment, so it runs in the background. */
    void prepareRequested() throws IOException {
        if (isRequested()) {
            if (canKeepMore()) {
                prepare(new Spare(nextName(), fileBytes, false));
            }
            clearRequest();
        }
    }

    /** Deletes spare files if the drive has little free space. */
    void deleteWhenSpaceIsLow() throws IOException {
        while (count() > 0 && isSpaceLow()) {
            Spare spare = take();
            if (spare != null) {
                directory.delete(spare.name);
                directory.syncDirectory();
            }
        }
    }

    /** Durably deletes the spare files that may contain records. */
    void deleteUsed() throws IOException {
        for (Spare spare : takeUsed()) {
            directory.delete(spare.name);
            directory.syncDirectory();
        }
    }

    private synchronized List<Spare> takeUsed() {
        List<Spare> used = ready.stream().filter(Spare::used).toList();
        ready.removeAll(used);
        return used;
    }

    /** Returns the space that spare files occupy, which counts as free. */
    synchronized long bytes() {
        return ready.stream().mapToLong(Spare::bytes).sum();
    }

    /** Stops the preparation of files. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }

    private void prepare(Spare spare) throws IOException {
        try (DriveFile file = directory.create(spare.name)) {
            ZeroFiller.write(0, spare.bytes, file::write);
            file.sync();
        } catch (DiskFullException _) {
            // Other writes have used the free space in the meantime. Without a spare file, segments grow while they are
            // written.
            directory.delete(spare.name);
            return;
        }
        add(spare);
    }

    /** Drives that share a disk also share its speed, so their next file is ready long before they need it. */
    private boolean isShort() {
        return count() < (directory.driveCount() == 1 ? MAX_SPARES : 1);
    }

    private boolean isSpaceLow() throws IOException {
        return directory.usableBytes() - reserveBytes < MIN_FREE_SEGMENTS * fileBytes;
    }

    private synchronized int count() {
        return ready.size();
    }

    private synchronized void add(Spare spare) {
        ready.add(spare);
    }

    private synchronized @Nullable Spare take() {
        return ready.poll();
    }

    private synchronized boolean isRequested() {
        return requested;
    }

    private synchronized void clearRequest() {
        requested = false;
    }

    private synchronized String nextName() {
        lastNumber++;
        return PREFIX + lastNumber;
    }

    private synchronized void reserveNumber(long number) {
        lastNumber = Math.max(lastNumber, number);
    }

    private static long numberOf(String name) {
        String number = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : "";
        return number.matches("\\d{1,18}") ? Long.parseLong(number) : -1;
    }
}
