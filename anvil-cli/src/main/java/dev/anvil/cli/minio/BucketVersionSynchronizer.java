package dev.anvil.cli.minio;

import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Compares all versions in a bucket of two stores, and copies the differences. It can be interrupted and repeated at
 * any time, because it keeps no state. Memory is needed for a page of both listings and the keys that are being copied.
 */
final class BucketVersionSynchronizer {
    private final VersionListing from;
    private final VersionListing to;
    private final ObjectVersionTransfer transfer;
    private final ImportProgress progress;
    private final boolean additionsOnly;
    private final Executor executor;
    private final int concurrency;
    private final Semaphore running;

    /** MinIO does not list objects below the name of another object, but answers requests for them. */
    private final Set<String> hiddenKeys = new ConcurrentSkipListSet<>();

    /**
     * @param additionsOnly whether existing versions stay as they are
     * @param concurrency the number of keys that are copied at the same time
     */
    BucketVersionSynchronizer(
            VersionListing from,
            VersionListing to,
            ObjectVersionTransfer transfer,
            ImportProgress progress,
            boolean additionsOnly,
            Executor executor,
            int concurrency) {
        this.from = from;
        this.to = to;
        this.transfer = transfer;
        this.progress = progress;
        this.additionsOnly = additionsOnly;
        this.executor = executor;
        this.concurrency = concurrency;
        this.running = new Semaphore(concurrency);
    }

    /** @param foundOnDrives keys that the source may have although it does not list them */
    void run(Collection<String> foundOnDrives) throws IOException, InterruptedException {
        hiddenKeys.addAll(foundOnDrives);
        List<ListedVersion> originals = from.next();
        List<ListedVersion> copies = to.next();
        while (!originals.isEmpty() || !copies.isEmpty()) {
            int order = originals.isEmpty()
                    ? 1
                    : copies.isEmpty()
                            ? -1
                            : compare(
                                    originals.getFirst().key(),
                                    copies.getFirst().key());
            List<ListedVersion> ofSource = order <= 0 ? originals : List.of();
            List<ListedVersion> ofTarget = order >= 0 ? copies : List.of();
            start((order <= 0 ? originals : copies).getFirst().key(), () -> synchronize(ofSource, ofTarget));
            originals = order <= 0 ? from.next() : originals;
            copies = order >= 0 ? to.next() : copies;
        }
        awaitAll();
        for (String key : hiddenKeys) {
            start(key, () -> synchronizeHidden(key));
        }
        awaitAll();
    }

    private void awaitAll() throws InterruptedException {
        running.acquire(concurrency);
        running.release(concurrency);
    }

    /** Stores list keys in the order of their bytes, which is not that of Java's characters. */
    private static int compare(String first, String second) {
        return Arrays.compareUnsigned(first.getBytes(StandardCharsets.UTF_8), second.getBytes(StandardCharsets.UTF_8));
    }

    private void start(String key, Step step) throws InterruptedException {
        running.acquire();
        executor.execute(() -> {
            try {
                attempt(key, step);
            } catch (Error e) {
                // Otherwise the thread would end, and the key would not be reported as missing.
                progress.missing(key, FailureMessage.of(e));
                throw e;
            } finally {
                running.release();
            }
        });
    }

    private interface Step {
        void run() throws IOException;
    }

    private void attempt(Object subject, Step step) {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            progress.missing(subject, String.valueOf(e.getMessage()));
        }
    }

    /** The oldest versions are copied first, so that the current version of the copy is never newer. */
    private void synchronize(List<ListedVersion> originals, List<ListedVersion> copies) {
        Map<String, ListedVersion> byId = new HashMap<>();
        copies.forEach(copy -> byId.put(copy.id(), copy));
        KeyCopy key = new KeyCopy(Instant.EPOCH);
        for (ListedVersion original : originals.reversed()) {
            ListedVersion copy = byId.remove(original.id());
            attempt(original, () -> key.append(original, copy));
        }
        progress.compared(originals.size());
        if (!additionsOnly) {
            byId.values().forEach(copy -> attempt(copy, () -> deleteUnlessHidden(copy, originals.isEmpty())));
        }
    }

    private void deleteUnlessHidden(ListedVersion copy, boolean keyIsUnlisted) throws IOException {
        if (transfer.isMissingInSource(copy)) {
            transfer.delete(copy);
            progress.deleted();
        } else if (keyIsUnlisted) {
            hiddenKeys.add(copy.key());
        }
    }

    private void synchronizeHidden(String key) throws IOException {
        Optional<ListedVersion> current = transfer.currentVersion(key);
        if (current.isEmpty()) {
            return;
        }
        progress.compared(1);
        ListedVersion copy = null;
        Instant newestOther = Instant.EPOCH;
        for (ListedVersion present : transfer.copiesOf(key)) {
            if (present.id().equals(current.get().id())) {
                copy = present;
            } else if (present.modified().isAfter(newestOther)) {
                newestOther = present.modified();
            }
        }
        new KeyCopy(newestOther).append(current.get(), copy);
    }

    /**
     * The copies of one key, from the oldest version to the newest. Their order follows from their times in
     * milliseconds, but MinIO can write several versions in one. So each copy is later than the one before.
     */
    private final class KeyCopy {
        private Instant newest;

        KeyCopy(Instant newest) {
            this.newest = newest;
        }

        void append(ListedVersion original, @Nullable ListedVersion copy) throws IOException {
            Instant previous = newest;
            newest = original.modified().isAfter(previous) ? original.modified() : previous.plusMillis(1);
            ListedVersion placed = original.withModified(newest);
            if (copy == null || (original.isNull() && copy.modified().isBefore(original.modified()))) {
                transfer.copy(placed);
                progress.copied(placed);
            } else if (additionsOnly) {
                newest = copy.modified();
            } else if (!copy.modified().isAfter(previous) || !transfer.hasSameContent(original, copy)) {
                transfer.replace(copy, placed);
                progress.copied(placed);
            } else {
                newest = copy.modified();
                if (!original.deleteMarker() && transfer.changeSettings(original, copy)) {
                    progress.changedSettings();
                }
            }
        }
    }
}
