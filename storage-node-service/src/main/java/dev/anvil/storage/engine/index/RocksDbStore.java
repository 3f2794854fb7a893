package dev.anvil.storage.engine.index;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Priority;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.rocksdb.util.StdErrLogger;

/**
 * Rows in a RocksDB without a write-ahead log: each write becomes one file. The database is read-only until the first
 * write and after a write has found the disk full, because opening it for writing needs space.
 */
public final class RocksDbStore implements IndexStore {
    static {
        RocksDbLibrary.load();
    }

    /** The file by which RocksDB finds all others. */
    private static final String CURRENT = "CURRENT";

    /** With less free space a write is not attempted, because its failure means opening the database twice. */
    private static final long MIN_FREE_BYTES = 256 << 10;

    private static final ColumnFamilyOptions TABLES = new ColumnFamilyOptions()
            // All drives share the cache. Filters and block indexes stay outside of it, so a lookup needs one read.
            .setTableFormatConfig(new BlockBasedTableConfig()
                    .setBlockSize(8 << 10)
                    .setBlockCache(new LRUCache(8 << 20))
                    .setIndexBlockRestartInterval(16)
                    .setFilterPolicy(new BloomFilter(10)))
            // The last level has nine tenths of the rows and no filters. Because its compression differs, files are
            // rewritten on their way there, and cannot bring their filters along.
            .setOptimizeFiltersForHits(true)
            .setCompressionType(CompressionType.NO_COMPRESSION)
            .setBottommostCompressionType(CompressionType.LZ4_COMPRESSION)
            .setWriteBufferSize(16 << 20)
            .setLevel0FileNumCompactionTrigger(8)
            .setMaxBytesForLevelBase(32 << 20)
            // A compaction must fit in the drive's reserve.
            .setTargetFileSizeBase(16 << 20)
            .setMaxCompactionBytes(128 << 20)
            // The age of a file is no reason to wake its disk.
            .setTtl(0)
            .setPeriodicCompactionSeconds(0);

    private static final DBOptions OPTIONS = new DBOptions()
            .setCreateIfMissing(true)
            .setMaxBackgroundJobs(2)
            .setMaxFileOpeningThreads(1)
            .setSkipStatsUpdateOnDbOpen(true)
            .setAllowFAllocate(false)
            .setMaxManifestFileSize(1 << 20)
            .setAvoidFlushDuringShutdown(true)
            .setStatsDumpPeriodSec(0)
            .setStatsPersistPeriodSec(0)
            // This level prints nothing. Errors arrive as exceptions, and a log file would keep the disk awake.
            .setLogger(new StdErrLogger(InfoLogLevel.NUM_INFO_LOG_LEVELS, "index"));

    private static final WriteOptions WITHOUT_LOG = new WriteOptions().setDisableWAL(true);
    private static final FlushOptions FLUSH =
            new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true);
    private static final AtomicInteger OPEN_STORES = new AtomicInteger();

    private final Path folder;
    private volatile long requiredFreeBytes;

    /** Readers hold this lock, and the writer holds the monitor: closing RocksDB during a call crashes the process. */
    private final ReadWriteLock use = new ReentrantReadWriteLock();

    /** Is null until the first write to a new store. */
    private @Nullable RocksDB database;

    private boolean writable;
    private long durableSequence;
    private volatile boolean closed;
    private volatile long bytes;

    /**
     * Opens the store in an existing folder, which contains nothing else.
     *
     * @throws IndexException if the store is damaged; it is empty at the next attempt
     */
    public RocksDbStore(Path folder) throws IOException {
        this.folder = folder;
        if (Files.exists(folder.resolve(CURRENT))) {
            try {
                reopen(false);
            } catch (RocksDBException e) {
                requireDescriptors(e);
                discard();
                throw new IndexException(e);
            }
        } else {
            try (DirectoryStream<Path> remains = Files.newDirectoryStream(folder)) {
                for (Path file : remains) {
                    Files.delete(file);
                }
            }
        }
        // All stores share these pools, and a disk that hangs keeps one thread of each.
        int stores = OPEN_STORES.incrementAndGet();
        Env.getDefault()
                .incBackgroundThreadsIfNeeded(stores, Priority.HIGH)
                .incBackgroundThreadsIfNeeded(stores, Priority.LOW);
    }

    /** Lets writes fail if less is free, so that the drive is opened again and finds another folder for its index. */
    public void requireFreeBytes(long required) {
        requiredFreeBytes = required;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        use.readLock().lock();
        try {
            requireOpen();
            return database == null ? null : database.get(key);
        } catch (RocksDBException e) {
            throw new IndexException(e);
        } finally {
            use.readLock().unlock();
        }
    }

    @Override
    public NavigableMap<byte[], byte[]> scan(byte[] from, byte[] upTo, int limit) {
        use.readLock().lock();
        try {
            requireOpen();
            return database == null ? IndexStore.newRows() : scan(database, from, upTo, limit);
        } catch (RocksDBException e) {
            throw new IndexException(e);
        } finally {
            use.readLock().unlock();
        }
    }

    private static NavigableMap<byte[], byte[]> scan(RocksDB source, byte[] from, byte[] upTo, int limit)
            throws RocksDBException {
        NavigableMap<byte[], byte[]> rows = IndexStore.newRows();
        try (Slice end = new Slice(upTo);
                ReadOptions options =
                        new ReadOptions().setIterateUpperBound(end).setFillCache(false);
                RocksIterator iterator = source.newIterator(options)) {
            for (iterator.seek(from); iterator.isValid() && rows.size() < limit; iterator.next()) {
                rows.put(iterator.key(), iterator.value());
            }
            // Without this call, an error would look like the end of the rows.
            iterator.status();
        }
        return rows;
    }

    @Override
    public synchronized boolean write(NavigableMap<byte[], byte[]> rows) throws IOException {
        requireOpen();
        long free = folder.toFile().getUsableSpace();
        if (free < requiredFreeBytes) {
            throw new IOException("the disk of " + folder + " is full or missing");
        }
        if (free < MIN_FREE_BYTES && Files.exists(folder)) {
            return false;
        }
        try (WriteBatch batch = new WriteBatch()) {
            for (Map.Entry<byte[], byte[]> row : rows.entrySet()) {
                if (row.getValue().length == 0) {
                    batch.delete(row.getKey());
                } else {
                    batch.put(row.getKey(), row.getValue());
                }
            }
            return write(batch);
        } catch (RocksDBException e) {
            requireDescriptors(e);
            throw new IndexException(e);
        }
    }

    private boolean write(WriteBatch batch) throws RocksDBException {
        try {
            RocksDB target = writable && database != null ? database : reopen(true);
            target.write(WITHOUT_LOG, batch);
            target.flush(FLUSH);
            noteDurable(target);
            return true;
        } catch (RocksDBException e) {
            if (!isDiskFull(e)) {
                throw e;
            }
            if (writable && database != null) {
                database.cancelAllBackgroundWork(true);
                reopen(false);
            }
            return false;
        }
    }

    /** A lack of file descriptors hits all drives at once, and must not make them rebuild their intact indexes. */
    private static void requireDescriptors(RocksDBException e) throws IOException {
        if (String.valueOf(e.getMessage()).contains("Too many open files")) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static boolean isDiskFull(RocksDBException e) {
        return (e.getStatus() != null && e.getStatus().getSubCode() == Status.SubCode.NoSpace)
                || String.valueOf(e.getMessage()).contains("quota exceeded");
    }

    /** Readers use the previous instance until the new one is open. */
    private RocksDB reopen(boolean forWriting) throws RocksDBException {
        var families = List.of(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, TABLES));
        RocksDB opened = forWriting
                ? RocksDB.open(OPTIONS, folder.toString(), families, new ArrayList<>())
                : RocksDB.openReadOnly(OPTIONS, folder.toString(), families, new ArrayList<>());
        if (opened.getLatestSequenceNumber() < durableSequence) {
            opened.close();
            throw new IndexException("files in " + folder + " were removed or replaced while they were in use");
        }
        replaceWith(opened);
        writable = forWriting;
        noteDurable(opened);
        return opened;
    }

    private void noteDurable(RocksDB current) throws RocksDBException {
        durableSequence = current.getLatestSequenceNumber();
        bytes = current.getLongProperty("rocksdb.live-sst-files-size");
    }

    private void replaceWith(@Nullable RocksDB next) {
        RocksDB previous = database;
        use.writeLock().lock();
        try {
            database = next;
        } finally {
            use.writeLock().unlock();
        }
        if (previous != null) {
            previous.close();
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IndexException("the drive is closed");
        }
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public void discard() throws IOException {
        if (!closed) {
            Files.deleteIfExists(folder.resolve(CURRENT));
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            replaceWith(null);
            OPEN_STORES.decrementAndGet();
        }
    }
}
