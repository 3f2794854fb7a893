package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Opens the files of segments on demand, and keeps the most recently used ones open. Thread-safe. */
final class SegmentFiles implements AutoCloseable {
    static final int MAX_OPEN = 128;

    /** An open file, which is closed when the last of its users has closed it. */
    static final class SharedFile implements AutoCloseable {
        private final DriveFile file;
        private final AtomicInteger users = new AtomicInteger(1);

        private SharedFile(DriveFile file) {
            this.file = file;
        }

        DriveFile file() {
            return file;
        }

        /** Adds a user. There must be another one during this call. */
        SharedFile share() {
            users.incrementAndGet();
            return this;
        }

        @Override
        public void close() throws IOException {
            if (users.decrementAndGet() == 0) {
                file.close();
            }
        }
    }

    private final DriveDirectory directory;
    private final SequencedMap<Segment, SharedFile> open = new LinkedHashMap<>(16, 0.75f, true);
    private boolean closed;

    SegmentFiles(DriveDirectory directory) {
        this.directory = directory;
    }

    /** If the segment is being dropped, this may fail, and the file may receive the records of another segment. */
    SharedFile open(Segment segment) throws IOException {
        synchronized (this) {
            if (closed) {
                throw new IOException("the drive is closed");
            }
            SharedFile cached = open.get(segment);
            if (cached != null) {
                return cached.share();
            }
        }
        return add(segment, directory.openReadOnly(segment.name()));
    }

    /** Takes over an open file. The caller is one of its users. */
    SharedFile add(Segment segment, DriveFile file) throws IOException {
        SharedFile added = new SharedFile(file);
        try {
            release(cache(segment, added));
            return added;
        } catch (IOException e) {
            added.close();
            throw e;
        }
    }

    /** Returns the file that has to make room. */
    private synchronized @Nullable SharedFile cache(Segment segment, SharedFile file) {
        if (closed || segment.is(Segment.Flag.DROPPING) || open.containsKey(segment)) {
            return null;
        }
        open.put(segment, file.share());
        return open.size() > MAX_OPEN ? open.pollFirstEntry().getValue() : null;
    }

    void evict(Segment segment) throws IOException {
        SharedFile evicted;
        synchronized (this) {
            evicted = open.remove(segment);
        }
        release(evicted);
    }

    private static void release(@Nullable SharedFile file) throws IOException {
        if (file != null) {
            file.close();
        }
    }

    @Override
    public void close() throws IOException {
        List<Segment> segments;
        synchronized (this) {
            closed = true;
            segments = new ArrayList<>(open.keySet());
        }
        IOException failure = null;
        for (Segment segment : segments) {
            try {
                evict(segment);
            } catch (IOException e) {
                // A single open file would keep a dead disk from being unmounted.
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
