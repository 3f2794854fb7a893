package dev.anvil.postgres.backup;

import dev.anvil.backup.BackupPlace;
import dev.anvil.backup.BackupPlace.StoredFile;
import dev.anvil.backup.Pack;
import dev.anvil.backup.PackReader;
import dev.anvil.model.ByteRange;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the wanted extents of a {@link PackIndex} into new packs. New content, the replacement of damaged packs and
 * the rewriting of wasteful ones all use it.
 *
 * <p>A first pass reads the drives, which costs no download. A second one takes what they lacked from existing packs.
 * The calling thread plans the packs and records them, and a few others fill and upload them. Each pack is recorded as
 * soon as it is durable, so an interrupted copy loses only those in memory. An extent that cannot be read leaves a gap.
 */
final class PackCopier {
    private static final int MAX_PACK_BYTES = 4 * Pack.storedBytes(Pack.EXTENT_BYTES);
    private static final int MAX_EXTENTS = 10_000;
    private static final int PAGE = 2_000;
    private static final int READ_BACK_BYTES = 4_096;

    /** Each writer has one pack in memory. They take a tenth of the heap, which a server also needs for clients. */
    private static final int WRITERS = Math.clamp(Runtime.getRuntime().maxMemory() / 10 / MAX_PACK_BYTES, 1, 4);

    /** The small blobs that a writer reads at once. A large one has more buffers, and counts as half of them. */
    private static final int READS = 32;

    private static final int BYTES_PER_READ = 128 << 10;

    private final BackupEnvironment environment;
    private final BackupPlace place;
    private final UUID catalogue;
    private final PackIndex index;
    private final Consumer<String> output;
    private final SecureRandom random = new SecureRandom();

    /** @param layout null if the blob has left the drives */
    private record Planned(Pack.Extent extent, byte @Nullable [] layout) {}

    /** @param file null if no extent could be read */
    private record Written(
            UUID pack, byte[] buffer, @Nullable StoredFile file, List<Pack.Extent> copied, List<Pack.Extent> unread) {}

    /** Prepares the reads for a pack on the thread that may use the index. */
    private interface Origin {
        Filler prepare(List<Planned> extents) throws SQLException;
    }

    private interface Filler {
        /** Returns the extents that are complete. */
        Set<Pack.Extent> fill(Pack pack, byte[] buffer) throws IOException, InterruptedException;
    }

    PackCopier(
            BackupEnvironment environment,
            BackupPlace place,
            UUID catalogue,
            PackIndex index,
            Consumer<String> output) {
        this.environment = environment;
        this.place = place;
        this.catalogue = catalogue;
        this.index = index;
        this.output = output;
    }

    /**
     * Copies content that the place does not have. Afterwards, the extents that could not be read are still wanted.
     *
     * @param since the first generation that needs it
     */
    void copyNew(long since) throws IOException, SQLException, InterruptedException {
        if (index.wanted().extents() > 0) {
            try (DriveContents drives = environment.openDrives()) {
                pass(extents -> (pack, buffer) -> readDrives(drives, extents, pack, buffer), since);
            }
            copyFromPacks(since);
        }
    }

    /** Gives extents new packs. This also works while the store is stopped, as far as their packs are intact. */
    void move() throws IOException, SQLException, InterruptedException {
        Optional<DriveContents> opened = Optional.empty();
        try {
            opened = Optional.of(environment.openDrives());
        } catch (CommandFailure e) {
            output.accept("reading only the packs, because the drives cannot be read: " + e.getMessage());
        }
        if (opened.isPresent()) {
            try (DriveContents drives = opened.get()) {
                pass(extents -> (pack, buffer) -> readDrives(drives, extents, pack, buffer), 0);
            }
        }
        copyFromPacks(0);
    }

    private void copyFromPacks(long since) throws IOException, SQLException, InterruptedException {
        pass(
                extents -> {
                    List<PackIndex.Copy> copies =
                            index.copiesOf(extents.stream().map(Planned::extent).toList());
                    return (pack, buffer) -> readPacks(copies, extents, pack, buffer);
                },
                since);
    }

    private void pass(Origin origin, long since) throws IOException, SQLException, InterruptedException {
        TransferProgress progress = new TransferProgress(
                "copied", index.wanted().bytes(), bytes -> new HumanReadableBytes(bytes).toString(), output);
        Planner planner = new Planner();
        Deque<Future<Written>> running = new ArrayDeque<>();
        ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor();
        try {
            for (List<Planned> extents = planner.nextPack(); !extents.isEmpty(); extents = planner.nextPack()) {
                byte[] free = running.size() < WRITERS ? new byte[0] : record(running.remove(), since, progress);
                running.add(writers.submit(begin(extents, origin.prepare(extents), free)));
            }
            while (!running.isEmpty()) {
                byte[] _ = record(running.remove(), since, progress);
            }
        } finally {
            writers.shutdownNow();
            writers.close();
        }
        PackIndex.Amount _ = index.wantUnread();
    }

    private Callable<Written> begin(List<Planned> extents, Filler filler, byte[] free) throws SQLException {
        byte[] key = new byte[Pack.KEY_BYTES];
        random.nextBytes(key);
        Pack pack = new Pack(UUID.randomUUID(), key);
        index.beginPack(pack.id(), key);
        int length = endOf(extents.getLast().extent());
        return () -> {
            byte[] buffer =
                    free.length >= length ? free : new byte[length > MAX_PACK_BYTES / 2 ? MAX_PACK_BYTES : length];
            Set<Pack.Extent> complete = filler.fill(pack, buffer);
            Map<Boolean, List<Pack.Extent>> isCopied =
                    extents.stream().map(Planned::extent).collect(Collectors.partitioningBy(complete::contains));
            List<Pack.Extent> copied = isCopied.getOrDefault(true, List.of());
            List<Pack.Extent> unread = isCopied.getOrDefault(false, List.of());
            // The gaps would otherwise have the bytes of an earlier pack.
            unread.forEach(extent -> Arrays.fill(buffer, extent.position(), endOf(extent), (byte) 0));
            StoredFile file =
                    copied.isEmpty() ? null : store(Pack.path(catalogue, pack.id()), buffer, endOf(copied.getLast()));
            return new Written(pack.id(), buffer, file, copied, unread);
        };
    }

    /** Older copies are deleted on the strength of this pack, so the word of the place is not enough. */
    private StoredFile store(String path, byte[] buffer, int length) throws IOException {
        StoredFile file = place.write(path, buffer, length);
        int from = Math.max(0, length - READ_BACK_BYTES);
        try {
            if (Arrays.equals(
                    place.read(path, file.version(), from, length - from), Arrays.copyOfRange(buffer, from, length))) {
                return file;
            }
        } catch (NoSuchFileException _) {
            // The message is the same as for other bytes.
        }
        throw new IOException(
                place.address() + " has confirmed a pack, but does not return it: check that store or disk");
    }

    private static int endOf(Pack.Extent extent) {
        return extent.position() + Pack.storedBytes(extent.length());
    }

    /** Returns the buffer of the pack, for the next one. */
    private byte[] record(Future<Written> writing, long since, TransferProgress progress)
            throws IOException, SQLException, InterruptedException {
        Written written = resultOf(writing);
        StoredFile file = written.file();
        if (file == null) {
            index.forgetPack(written.pack());
        } else {
            index.finishPack(written.pack(), file, written.copied(), since);
        }
        index.noteUnread(written.unread());
        progress.add(Stream.concat(written.copied().stream(), written.unread().stream())
                .mapToLong(Pack.Extent::length)
                .sum());
        return written.buffer();
    }

    static <T> T resultOf(Future<T> work) throws IOException, InterruptedException {
        try {
            return work.get();
        } catch (ExecutionException e) {
            switch (Objects.requireNonNull(e.getCause())) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case Throwable failure -> throw new IOException(FailureMessage.of(failure), failure);
            }
        }
    }

    private static Set<Pack.Extent> readDrives(DriveContents drives, List<Planned> extents, Pack pack, byte[] buffer)
            throws IOException, InterruptedException {
        Semaphore window = new Semaphore(READS);
        Map<Pack.Extent, Future<Boolean>> reads = new HashMap<>();
        try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Planned planned : extents) {
                Pack.Extent extent = planned.extent();
                byte[] layout = planned.layout();
                if (layout != null) {
                    int permits = Math.clamp(extent.length() / BYTES_PER_READ, 1, READS / 2);
                    window.acquire(permits);
                    reads.put(extent, readers.submit(() -> {
                        try (WritableByteChannel out = pack.writer(extent, buffer)) {
                            return drives.read(layout, new ByteRange(extent.offsetInBlob(), extent.length()), out)
                                    && !out.isOpen();
                        } finally {
                            window.release(permits);
                        }
                    }));
                }
            }
        }
        Set<Pack.Extent> complete = new HashSet<>();
        for (Map.Entry<Pack.Extent, Future<Boolean>> read : reads.entrySet()) {
            if (resultOf(read.getValue())) {
                complete.add(read.getKey());
            }
        }
        return complete;
    }

    private Set<Pack.Extent> readPacks(List<PackIndex.Copy> copies, List<Planned> extents, Pack pack, byte[] buffer) {
        record Part(UUID blob, int number) {}
        Map<Part, Pack.Extent> targets = extents.stream()
                .map(Planned::extent)
                .collect(Collectors.toMap(extent -> new Part(extent.blob(), extent.number()), extent -> extent));
        Set<Pack.Extent> complete = new HashSet<>();
        PackReader.Receiver receiver = (source, content) -> {
            if (content.isPresent()) {
                Pack.Extent target = Objects.requireNonNull(targets.get(
                        new Part(source.extent().blob(), source.extent().number())));
                try (WritableByteChannel out = pack.writer(target, buffer)) {
                    out.write(ByteBuffer.wrap(content.get()));
                }
                complete.add(target);
            }
        };
        copies.stream().collect(Collectors.groupingBy(PackIndex.Copy::address)).forEach((address, inPlace) -> {
            try (BackupPlace source = BackupPlace.of(address, environment.variables(), InstantSource.system())) {
                readPacksOf(source, inPlace, receiver);
            } catch (InvalidSettingException e) {
                output.accept(address + " cannot be read: " + e.getMessage());
            }
        });
        return complete;
    }

    /** A pack that cannot be read must not keep the others from being copied. */
    private void readPacksOf(BackupPlace source, List<PackIndex.Copy> copies, PackReader.Receiver receiver) {
        copies.stream()
                .map(PackIndex.Copy::location)
                .collect(Collectors.groupingBy(location -> location.pack().id()))
                .forEach((pack, locations) -> {
                    try {
                        new PackReader(source, catalogue).read(locations, receiver);
                    } catch (IOException | CommandFailure e) {
                        output.accept("the pack " + pack + " cannot be read: " + FailureMessage.of(e));
                    }
                });
    }

    /** Divides the wanted extents into packs. */
    private final class Planner {
        private final Deque<PackIndex.Wanted> page = new ArrayDeque<>();
        private UUID lastBlob = new UUID(0, 0);
        private int lastNumber;

        List<Planned> nextPack() throws SQLException {
            List<Planned> extents = new ArrayList<>();
            int position = 0;
            while (extents.size() < MAX_EXTENTS
                    && hasNext()
                    && position + Pack.storedBytes(page.element().length()) <= MAX_PACK_BYTES) {
                PackIndex.Wanted next = page.remove();
                extents.add(new Planned(
                        new Pack.Extent(next.blob(), next.number(), position, next.length()), next.layout()));
                position += Pack.storedBytes(next.length());
                lastBlob = next.blob();
                lastNumber = next.number();
            }
            return extents;
        }

        private boolean hasNext() throws SQLException {
            if (page.isEmpty()) {
                page.addAll(index.nextWanted(lastBlob, lastNumber, PAGE));
            }
            return !page.isEmpty();
        }
    }
}
