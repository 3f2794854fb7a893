package dev.anvil.cli.object;

import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Copies, moves, synchronizes or deletes whole folders with several threads. The listing runs ahead of the transfers,
 * so that the total is known early. An entry that fails is reported and does not stop the others.
 */
final class FolderTransfer implements AutoCloseable {
    /** The number of listed entries that wait in memory. */
    private static final int BACKLOG = 100_000;

    /** After these failures the other entries would fail as well. */
    private static final Set<Status.Code> FATAL = Set.of(
            Status.Code.UNAVAILABLE,
            Status.Code.UNAUTHENTICATED,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.RESOURCE_EXHAUSTED);

    private final ObjectTransfer transfer;
    private final Settings settings;
    private final ProgressBar progress;
    private final ExecutorService workers;
    private final Semaphore backlog = new Semaphore(BACKLOG);
    private final AtomicReference<@Nullable CommandFailure> fatal = new AtomicReference<>();
    private final AtomicLong copied = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong deleted = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private long unchanged;

    /**
     * @param changes receives a line for each change
     * @param failures receives a line for each failure
     */
    record Settings(
            int parallel,
            boolean dryRun,
            Predicate<String> excluded,
            Consumer<String> changes,
            Consumer<String> failures) {}

    record Totals(long copied, long bytes, long unchanged, long deleted, long failed, boolean dryRun) {
        /** @param verb what was done with the copied files */
        String text(String verb) {
            List<String> parts = new ArrayList<>();
            if (copied > 0) {
                parts.add(HumanReadableText.count(copied, "object") + " " + verb + " (" + new HumanReadableBytes(bytes)
                        + ")");
            }
            if (deleted > 0) {
                parts.add(HumanReadableText.count(deleted, "object") + " removed");
            }
            if (unchanged > 0) {
                parts.add(unchanged + " unchanged");
            }
            if (failed > 0) {
                parts.add(failed + " failed");
            }
            return (dryRun ? "dry run: " : "") + (parts.isEmpty() ? "nothing to do" : String.join(", ", parts));
        }
    }

    private interface PlannedChange {
        void apply() throws IOException, InterruptedException;
    }

    /** Receives an entry, and the entry with the same name in another folder if there is one. */
    private interface JoinReceiver {
        void accept(TransferFolder.Entry entry, @Nullable TransferItem other) throws IOException, InterruptedException;
    }

    FolderTransfer(ObjectTransfer transfer, Settings settings, ProgressBar progress) {
        this.transfer = transfer;
        this.settings = settings;
        this.progress = progress;
        this.workers = Executors.newFixedThreadPool(settings.parallel());
    }

    void copy(TransferFolder source, TransferFolder target) throws IOException, InterruptedException {
        submitCopies(source, target, false);
    }

    void copyMissing(TransferFolder source, TransferFolder target) throws IOException, InterruptedException {
        if (source.list(settings.excluded()).next() != null) {
            join(source, target, source, (entry, other) -> {
                if (other == null) {
                    submitCopy(source, entry, target, false);
                } else {
                    unchanged++;
                }
            });
        }
    }

    void move(TransferFolder source, TransferFolder target) throws IOException, InterruptedException {
        submitCopies(source, target, true);
    }

    private void submitCopies(TransferFolder source, TransferFolder target, boolean move)
            throws IOException, InterruptedException {
        requireSeparate(source, target);
        TransferFolder.Cursor entries = source.list(settings.excluded());
        TransferFolder.Entry entry = entries.next();
        if (entry == null) {
            throw new CommandFailure(source + " is empty or does not exist");
        }
        for (; entry != null; entry = entries.next()) {
            submitCopy(source, entry, target, move);
        }
    }

    /**
     * Deletions begin when all copies have succeeded, with new listings of both folders. So an entry that was renamed
     * is never missing in the target, and neither is one whose folder could not be read.
     */
    void sync(TransferFolder source, TransferFolder target, SyncSkipCheck skipCheck, boolean delete)
            throws IOException, InterruptedException {
        requireSeparate(source, target);
        join(source, target, source, (entry, other) -> {
            if (other != null && isSame(skipCheck, entry.item(), other)) {
                unchanged++;
            } else if (!isPresentFolder(entry, target)) {
                submitCopy(source, entry, target, false);
            }
        });
        await();
        if (delete && failed.get() > 0) {
            settings.failures().accept("nothing is deleted in " + target + ", because not everything was copied");
        } else if (delete) {
            requireContent(source);
            join(target, source, source, (entry, other) -> {
                boolean kept = other != null
                        || entry.item() instanceof TransferItem.Unusable
                        || isPresentFolder(entry, source);
                if (!kept) {
                    submitDeletion(target, entry);
                }
            });
        }
    }

    /** Returns false if the folder is empty. */
    boolean delete(TransferFolder folder) throws IOException, InterruptedException {
        TransferFolder.Cursor entries = folder.list(settings.excluded());
        boolean found = false;
        for (TransferFolder.Entry entry = entries.next(); entry != null; entry = entries.next()) {
            submitDeletion(folder, entry);
            found = true;
        }
        return found;
    }

    /** Waits for all changes. */
    Totals finish() throws InterruptedException {
        await();
        return new Totals(copied.get(), bytes.get(), unchanged, deleted.get(), failed.get(), settings.dryRun());
    }

    private static void requireSeparate(TransferFolder source, TransferFolder target) {
        if (source instanceof BucketFolder from && target instanceof BucketFolder to && from.overlaps(to)) {
            throw new CommandFailure(
                    source + " and " + target + " overlap: use a folder that is outside the other one");
        }
    }

    /** A prefix that has only markers of folders is as empty as a local folder without files. */
    private void requireContent(TransferFolder source) throws IOException, InterruptedException {
        TransferFolder.Cursor entries = source.list(settings.excluded());
        for (TransferFolder.Entry entry = entries.next(); entry != null; entry = entries.next()) {
            if (!(entry.item() instanceof TransferItem.StoredObject object && object.isFolderMarker())) {
                return;
            }
        }
        throw new CommandFailure(source + " has only empty folders, so nothing is deleted");
    }

    private static boolean isSame(SyncSkipCheck skipCheck, TransferItem source, TransferItem target) {
        try {
            return skipCheck.isSame(source, target);
        } catch (IOException _) {
            // The copy replaces the file that cannot be read, or reports it.
            return false;
        }
    }

    /** Returns whether the entry only marks a folder, which the other side has without such an entry. */
    private static boolean isPresentFolder(TransferFolder.Entry entry, TransferFolder other) {
        return entry.item() instanceof TransferItem.StoredObject object
                && object.isFolderMarker()
                && (entry.name().isEmpty() || (other instanceof LocalFolder local && local.hasFolder(entry.name())));
    }

    /** A merge join of two sorted listings, which calls the receiver for each entry of the first. */
    private void join(TransferFolder first, TransferFolder second, TransferFolder source, JoinReceiver receiver)
            throws IOException, InterruptedException {
        TransferFolder.Cursor entries = first.list(settings.excluded());
        TransferFolder.Cursor others = second.list(settings.excluded());
        TransferFolder.Entry entry = entries.next();
        TransferFolder.Entry other = others.next();
        // The usual causes are a typing error and a disk that is not mounted.
        if ((source.equals(first) ? entry : other) == null) {
            throw new CommandFailure(source + " is empty or does not exist, so nothing is copied or deleted");
        }
        for (; entry != null; entry = entries.next()) {
            while (other != null && TransferFolder.ORDER.compare(other.name(), entry.name()) < 0) {
                if (source.equals(second) && other.item() instanceof TransferItem.Unusable unusable) {
                    throw new CommandFailure(unusable.path() + " cannot be read any more: " + unusable.reason());
                }
                other = others.next();
            }
            receiver.accept(entry, other != null && other.name().equals(entry.name()) ? other.item() : null);
        }
    }

    private void submitCopy(TransferFolder source, TransferFolder.Entry entry, TransferFolder target, boolean move)
            throws InterruptedException {
        TransferItem item = entry.item();
        submit(item, item.size(), () -> {
            if (item instanceof TransferItem.Unusable unusable) {
                throw new IOException(unusable.reason() + "; --exclude skips it");
            }
            TransferLocation to = target.resolve(entry.name());
            if (!settings.dryRun()) {
                SlowDownRetry.call(() -> move ? transfer.move(item, to) : transfer.copy(item, to));
                if (move) {
                    source.pruneAbove(entry.name());
                }
            }
            copied.incrementAndGet();
            bytes.addAndGet(item.size());
            settings.changes().accept((move ? "move " : "copy ") + item.location() + " to " + to);
        });
    }

    private void submitDeletion(TransferFolder folder, TransferFolder.Entry entry) throws InterruptedException {
        submit(entry.item(), 0, () -> {
            if (!settings.dryRun()) {
                if (!transfer.delete(entry.item())) {
                    throw new IOException("it was changed or deleted by another program in the meantime");
                }
                folder.pruneAbove(entry.name());
            }
            deleted.incrementAndGet();
            settings.changes().accept("remove " + entry.item().location());
        });
    }

    private void submit(TransferItem item, long size, PlannedChange change) throws InterruptedException {
        requireNoFatalFailure();
        backlog.acquire();
        progress.expect(size);
        workers.execute(() -> {
            // Also counts an Error, which must prevent deletions like any other failure.
            boolean done = false;
            try {
                if (fatal.get() == null) {
                    change.apply();
                    done = true;
                }
            } catch (IOException | InterruptedException | RuntimeException e) {
                fail(item, e);
            } finally {
                failed.addAndGet(done ? 0 : 1);
                progress.itemDone();
                backlog.release();
            }
        });
    }

    private void fail(TransferItem item, Exception cause) {
        String message = item.location() + ": " + ErrorMessageFormatter.of(cause);
        if (cause instanceof InterruptedException
                || FATAL.contains(Status.fromThrowable(cause).getCode())
                || (cause instanceof StatusRuntimeException refused
                        && RefusalReasonTrailer.reasonOf(refused).equals("NO_SUCH_BUCKET"))) {
            fatal.compareAndSet(null, new CommandFailure(HumanReadableText.escaped(message), cause));
        } else {
            settings.failures().accept(message);
        }
    }

    private void await() throws InterruptedException {
        progress.totalIsKnown();
        backlog.acquire(BACKLOG);
        backlog.release(BACKLOG);
        requireNoFatalFailure();
    }

    private void requireNoFatalFailure() {
        CommandFailure failure = fatal.get();
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void close() {
        workers.shutdownNow();
        workers.close();
    }
}
