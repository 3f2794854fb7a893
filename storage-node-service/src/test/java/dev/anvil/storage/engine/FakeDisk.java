package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.DriveId;
import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.ReadableFile;
import dev.anvil.storage.engine.disk.RunBuffers;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.index.IndexStore;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A disk in memory that loses data that was not synced. At a power failure every unsynced write is randomly kept, lost
 * or torn. The same applies to created, deleted and renamed files.
 */
final class FakeDisk implements DriveDirectory {
    private static final int SECTOR = 512;

    private final RandomGenerator random;
    private final Map<String, FakeFile> visible = new TreeMap<>();
    private final Map<String, FakeFile> durable = new TreeMap<>();
    private long capacity = Long.MAX_VALUE / 2;
    private volatile int driveCount = 1;
    private final SharedFileSystemSpace space = new SharedFileSystemSpace();
    private final FakeIndex index = new FakeIndex();
    private final DiskHead head = new DiskHead();
    private RunBuffers runBuffers = RunBuffers.NONE;
    private double failureRate;
    private final List<String> failedReads = new ArrayList<>();
    private volatile Runnable afterListing = () -> {};
    private LongConsumer onRead = _ -> {};
    private Runnable afterWrite = () -> {};
    private volatile Runnable beforeSizeQuery = () -> {};
    private long writtenBytes;
    private int directorySyncs;
    private int opensUntilFailure = Integer.MAX_VALUE;
    private final AtomicInteger openFiles = new AtomicInteger();

    FakeDisk(RandomGenerator random) {
        this.random = random;
    }

    void capacity(long bytes) {
        capacity = bytes;
    }

    void failWithProbability(double rate) {
        failureRate = rate;
    }

    /** Runs this whenever the files were listed, before the caller receives their names. */
    void afterListing(Runnable action) {
        afterListing = action;
    }

    /** Runs this after each write to a file, before the caller learns that it succeeded. */
    void afterWrite(Runnable action) {
        afterWrite = action;
    }

    /** Runs this whenever the size of the file system is requested. */
    void beforeSizeQuery(Runnable action) {
        beforeSizeQuery = action;
    }

    /** Lets this many more files be opened for reading; the next attempt fails. */
    void failAfterOpens(int count) {
        opensUntilFailure = count;
    }

    /** The action receives the position of each read. */
    void onRead(LongConsumer action) {
        onRead = action;
    }

    /** Must be called before the drive is opened. */
    void rotate(RunBuffers buffers) {
        runBuffers = buffers;
    }

    DiskHead head() {
        return head;
    }

    @Override
    public RunBuffers runBuffers() {
        return runBuffers;
    }

    @Override
    public void prefetch(String name, long from, long upTo) {
        head.read(file(name), from, upTo);
    }

    FakeIndex index() {
        return index;
    }

    int openFiles() {
        return openFiles.get();
    }

    /** Returns the disk after a power failure. */
    FakeDisk afterPowerLoss() {
        FakeDisk next = new FakeDisk(random);
        next.failedReads.addAll(failedReads);
        Map<String, FakeFile> kept = new HashMap<>(durable);
        visible.forEach((name, file) -> {
            if (!durable.containsKey(name) && random.nextBoolean()) {
                kept.values().remove(file);
                kept.put(name, file);
            }
        });
        durable.forEach((name, file) -> {
            if (!visible.containsValue(file) && random.nextBoolean()) {
                kept.remove(name);
            }
        });
        kept.forEach((name, file) -> next.put(name, file.afterPowerLoss(next)));
        next.index.restore(index.rows());
        next.index.discarded = index.discarded && random.nextBoolean();
        return next;
    }

    void flipBit(String name, long position) {
        FakeFile file = file(name);
        byte bit = (byte) (1 << random.nextInt(8));
        file.cached.content[(int) position] ^= bit;
        if (position < file.synced.length) {
            file.synced.content[(int) position] ^= bit;
        }
    }

    /** Durably replaces bytes of a file, as a failing disk or a partial copy would. */
    void overwrite(String name, int position, byte[] bytes) {
        file(name).cached.put(position, bytes);
        file(name).synced.put(position, bytes);
    }

    void flipBitBelowTheCache(String name, int position) {
        file(name).synced.content[position] ^= 1;
    }

    /** Removes this write, as if the process had been killed before it, although later ones were executed. */
    void neverWrites(String name, long position) {
        assertThat(file(name)
                        .unsynced
                        .removeIf(change -> change.bytes != null
                                && change.position <= position
                                && position < change.position + change.bytes.length))
                .isTrue();
    }

    boolean isSynced(String name) {
        return file(name).unsynced.isEmpty();
    }

    void healSectors(String name) {
        file(name).badSectors.clear();
    }

    /** Makes one sector unreadable. */
    void damageSector(String name, long position) {
        file(name).badSectors.add(position / SECTOR);
    }

    void damageSectorBelowTheCache(String name, long position) {
        file(name).cachedBadSectors.add(position / SECTOR);
    }

    /** Flips a random bit in a segment, if there is one. */
    void flipSomeBit() {
        List<Map.Entry<String, FakeFile>> segments = visible.entrySet().stream()
                .filter(entry -> Segment.numberOf(entry.getKey()) > 0 && entry.getValue().cached.length > 0)
                .toList();
        if (!segments.isEmpty()) {
            Map.Entry<String, FakeFile> segment = segments.get(random.nextInt(segments.size()));
            flipBit(segment.getKey(), random.nextInt(segment.getValue().cached.length));
        }
    }

    byte[] content(String name) {
        FakeFile file = file(name);
        return Arrays.copyOf(file.cached.content, file.cached.length);
    }

    /** Returns the content of all files with one character for each byte, to search in. */
    String allContent() {
        return names().stream()
                .map(name -> new String(withoutPadding(content(name)), StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining());
    }

    /**
     * This disk may keep a record and lose the write of its padding, which then has earlier content. On a real disk,
     * the padding is in the same sector as the last byte of the payload.
     */
    private static byte[] withoutPadding(byte[] file) {
        ByteBuffer bytes = ByteBuffer.wrap(file);
        long salt = RecordHeader.saltAt(0, bytes).orElse(0);
        for (int at = 0; at < file.length; at += RecordHeader.SIZE) {
            RecordHeader header = RecordHeader.decode(bytes.position(at), salt, at);
            if (header != null && at + header.recordSize() <= file.length) {
                Arrays.fill(file, at + RecordHeader.SIZE + header.length(), at + header.recordSize(), (byte) 0);
            }
        }
        return file;
    }

    int directorySyncs() {
        return directorySyncs;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    long segmentBytes() {
        return visible.entrySet().stream()
                .filter(entry -> Segment.numberOf(entry.getKey()) > 0)
                .mapToLong(entry -> entry.getValue().cached.length)
                .sum();
    }

    private FakeFile file(String name) {
        FakeFile file = visible.get(name);
        if (file == null) {
            throw new IllegalArgumentException("no file " + name);
        }
        return file;
    }

    private void put(String name, FakeFile file) {
        visible.put(name, file);
        durable.put(name, file);
    }

    /** A drive repeats a failed read once before it takes a block for unreadable. */
    boolean hasFailedRepeatedReads(String name) {
        return failedReads.indexOf(name) != failedReads.lastIndexOf(name);
    }

    private void maybeFailRead(FakeFile file) throws IOException {
        try {
            maybeFail("read");
        } catch (IOException e) {
            visible.keySet().stream()
                    .filter(name -> file.equals(visible.get(name)))
                    .forEach(failedReads::add);
            throw e;
        }
    }

    private void maybeFail(String doing) throws IOException {
        if (failureRate > 0 && random.nextDouble() < failureRate) {
            throw new IOException("injected failure of " + doing);
        }
    }

    @Override
    public void forEachName(Consumer<String> action) {
        list().forEach(action);
    }

    List<String> list() {
        List<String> names = names();
        afterListing.run();
        return names;
    }

    private synchronized List<String> names() {
        return List.copyOf(visible.keySet());
    }

    @Override
    public synchronized DriveFile create(String name) throws IOException {
        maybeFail("create");
        if (visible.containsKey(name)) {
            throw new IOException(name + " exists");
        }
        FakeFile file = new FakeFile(this, new Bytes());
        visible.put(name, file);
        openFiles.incrementAndGet();
        return file;
    }

    /** Some file systems support this and some do not. */
    @Override
    public synchronized boolean allocate(String name, long bytes) throws IOException {
        if (random.nextBoolean()) {
            return false;
        }
        try (DriveFile file = create(name)) {
            file.write(0, ByteBuffer.allocate((int) bytes));
            return true;
        } catch (DiskFullException _) {
            delete(name);
            return false;
        }
    }

    @Override
    public synchronized DriveFile open(String name) throws IOException {
        FakeFile file = visible.get(name);
        if (file == null) {
            throw new NoSuchFileException(name);
        }
        countOpen();
        return file;
    }

    @Override
    public DriveFile openReadOnly(String name) throws IOException {
        return open(name);
    }

    @Override
    public IndexStore openIndex(DriveId drive) throws IOException {
        countOpen();
        if (index.discarded) {
            index.restore(IndexStore.newRows());
        }
        return index;
    }

    private void countOpen() throws IOException {
        if (opensUntilFailure == 0) {
            throw new IOException("Too many open files");
        }
        opensUntilFailure--;
        openFiles.incrementAndGet();
    }

    /** Includes buffered writes, because they are written before a read. */
    @Override
    public synchronized ReadableFile openUncached(String name) throws IOException {
        if (!visible.containsKey(name)) {
            throw new NoSuchFileException(name);
        }
        countOpen();
        FakeFile file = file(name);
        FakeFile stored = new FakeFile(this, file.stored());
        stored.badSectors.addAll(file.badSectors);
        stored.badSectors.addAll(file.cachedBadSectors);
        return stored;
    }

    /** Unsynced earlier writes may still be lost. */
    @Override
    public synchronized DriveFile reopen(String name) throws IOException {
        maybeFail("reopen");
        return open(name);
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        maybeFail("rename");
        if (visible.containsKey(to)) {
            throw new IOException(to + " exists");
        }
        visible.put(to, file(from));
        visible.remove(from);
    }

    @Override
    public synchronized void delete(String name) throws IOException {
        maybeFail("delete");
        visible.remove(name);
    }

    @Override
    public synchronized void syncDirectory() throws IOException {
        directorySyncs++;
        maybeFail("syncDirectory");
        durable.clear();
        durable.putAll(visible);
    }

    @Override
    public synchronized long usableBytes() {
        return capacity
                - visible.values().stream()
                        .mapToLong(file -> file.cached.length)
                        .sum();
    }

    @Override
    public long totalBytes() {
        beforeSizeQuery.run();
        return capacity;
    }

    @Override
    public int driveCount() {
        return driveCount;
    }

    void driveCount(int count) {
        driveCount = count;
    }

    @Override
    public SharedFileSystemSpace space() {
        return space;
    }

    @Override
    public String toString() {
        return "fake disk";
    }

    /** Fails and fills up together with its disk. A write that fails may have taken effect. */
    final class FakeIndex implements IndexStore {
        private NavigableMap<byte[], byte[]> rows = IndexStore.newRows();
        private volatile boolean discarded;
        volatile boolean full;
        volatile int largestWrite;

        synchronized NavigableMap<byte[], byte[]> rows() {
            return new TreeMap<>(rows);
        }

        synchronized void restore(NavigableMap<byte[], byte[]> earlier) {
            rows = new TreeMap<>(earlier);
            discarded = false;
        }

        @Override
        public synchronized byte @Nullable [] get(byte[] key) {
            // Lookups are so frequent that they would otherwise cause most failures.
            failWith(failureRate * failureRate);
            return rows.get(key);
        }

        @Override
        public synchronized NavigableMap<byte[], byte[]> scan(byte[] from, byte[] upTo, int limit) {
            failWith(failureRate);
            NavigableMap<byte[], byte[]> page = IndexStore.newRows();
            rows.subMap(from, upTo).entrySet().stream()
                    .limit(limit)
                    .forEach(row -> page.put(row.getKey(), row.getValue()));
            return page;
        }

        @Override
        public synchronized boolean write(NavigableMap<byte[], byte[]> changes) {
            largestWrite = Math.max(largestWrite, changes.size());
            if (full || usableBytes() <= 0 || (failureRate > 0 && random.nextInt(8) == 0)) {
                return false;
            }
            failWith(failureRate);
            changes.forEach((key, value) -> rows.compute(key, (_, _) -> value.length == 0 ? null : value));
            failWith(failureRate);
            return true;
        }

        private void failWith(double probability) {
            if (probability > 0 && random.nextDouble() < probability) {
                throw new IndexException("injected failure of the index");
            }
        }

        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public void discard() {
            discarded = true;
        }

        @Override
        public void close() {
            openFiles.decrementAndGet();
        }
    }

    /** Written bytes, or the length to which the file was truncated. */
    private record Change(int position, byte @Nullable [] bytes) {}

    private static final class Bytes {
        private byte[] content = new byte[4096];
        private int length;

        void apply(Change change) {
            if (change.bytes != null) {
                put(change.position, change.bytes);
            } else if (change.position < length) {
                Arrays.fill(content, change.position, length, (byte) 0);
                length = change.position;
            }
        }

        void put(int position, byte[] bytes) {
            int end = position + bytes.length;
            if (end > content.length) {
                content = Arrays.copyOf(content, Math.max(end, content.length * 2));
            }
            System.arraycopy(bytes, 0, content, position, bytes.length);
            length = Math.max(length, end);
        }

        Bytes copy() {
            Bytes copy = new Bytes();
            copy.put(0, Arrays.copyOf(content, length));
            return copy;
        }
    }

    private static final class FakeFile implements DriveFile {
        private final FakeDisk disk;
        /** The content that readers see: the page cache. */
        private final Bytes cached;
        /** The content on the drive. */
        private final Bytes synced;

        private final List<Change> unsynced = new ArrayList<>();
        private final Set<Long> badSectors = new HashSet<>();
        private final Set<Long> cachedBadSectors = new HashSet<>();

        FakeFile(FakeDisk disk, Bytes content) {
            this.disk = disk;
            this.cached = content;
            this.synced = content.copy();
        }

        synchronized Bytes stored() {
            Bytes stored = synced.copy();
            unsynced.forEach(stored::apply);
            // The file system keeps the length of the file. Lost ranges contain zeros.
            if (stored.length < cached.length) {
                stored.put(cached.length - 1, new byte[1]);
            }
            stored.apply(new Change(cached.length, null));
            return stored;
        }

        FakeFile afterPowerLoss(FakeDisk next) {
            writeSomeOf(unsynced);
            return new FakeFile(next, synced);
        }

        /** Each change is written, lost or torn independently. */
        private void writeSomeOf(List<Change> changes) {
            for (Change change : changes) {
                switch (disk.random.nextInt(4)) {
                    case 0 -> {}
                    case 1 -> tear(change);
                    default -> synced.apply(change);
                }
            }
        }

        private void tear(Change change) {
            int length = change.bytes == null ? 0 : change.bytes.length;
            for (int at = 0; at < length; at += SECTOR) {
                if (disk.random.nextBoolean()) {
                    synced.put(
                            change.position + at, Arrays.copyOfRange(change.bytes, at, Math.min(at + SECTOR, length)));
                }
            }
        }

        @Override
        public long size() {
            return cached.length;
        }

        @Override
        public void prepare(long position, ByteBuffer zeros) throws IOException {
            write(position, zeros);
        }

        @Override
        public synchronized void write(long position, ByteBuffer... buffers) throws IOException {
            disk.maybeFail("write");
            if (badSectors.contains(position / SECTOR)) {
                throw new IOException("Input/output error");
            }
            int at = (int) position;
            for (ByteBuffer buffer : buffers) {
                byte[] bytes = new byte[buffer.remaining()];
                buffer.get(bytes);
                if (disk.usableBytes() < at + bytes.length - cached.length) {
                    throw new DiskFullException("the fake disk is full");
                }
                change(new Change(at, bytes));
                disk.head.pass(this, at, at + bytes.length);
                at += bytes.length;
                disk.writtenBytes += bytes.length;
            }
            disk.afterWrite.run();
        }

        private void change(Change change) {
            cached.apply(change);
            unsynced.add(change);
        }

        @Override
        public synchronized void read(long position, ByteBuffer buffer) throws IOException {
            disk.maybeFailRead(this);
            disk.onRead.accept(position);
            long end = position + buffer.remaining();
            if (disk.isRotating()) {
                disk.head.read(this, position, end);
            }
            if (badSectors.stream().anyMatch(bad -> bad * SECTOR < end && (bad + 1) * SECTOR > position)) {
                throw new IOException("Input/output error");
            }
            if (position < cached.length) {
                int count = (int) Math.min(buffer.remaining(), cached.length - position);
                buffer.put(cached.content, (int) position, count);
            }
        }

        @Override
        public synchronized void truncate(long size) {
            change(new Change((int) size, null));
        }

        /** Behaves like Linux: after a failed sync all pages count as written, and readers see no difference. */
        @Override
        public synchronized void sync() throws IOException {
            // To the file, this looks like a process that was killed just before the call.
            disk.maybeFail("the call of sync");
            List<Change> changes = List.copyOf(unsynced);
            unsynced.clear();
            try {
                disk.maybeFail("sync");
            } catch (IOException e) {
                writeSomeOf(changes);
                throw e;
            }
            changes.forEach(synced::apply);
            disk.head.flush();
        }

        @Override
        public void close() {
            disk.openFiles.decrementAndGet();
        }
    }
}
