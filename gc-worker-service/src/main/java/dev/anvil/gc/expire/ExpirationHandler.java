package dev.anvil.gc.expire;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.catalogue.lifecycle.LifecycleDocumentParser;
import dev.anvil.catalogue.lifecycle.LifecycleRules;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadEntry;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.expire.LifecycleCatalogue.BucketLifecycle;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.metadata.v1.AdvanceLifecycleRequest;
import dev.anvil.metadata.v1.AdvanceLifecycleResponse;
import dev.anvil.metadata.v1.FeedCatalogueGrpc;
import dev.anvil.metadata.v1.FeedCatalogueGrpc.FeedCatalogueBlockingStub;
import dev.anvil.metadata.v1.LifecycleProgress;
import dev.anvil.metadata.v1.OpenFeedRequest;
import dev.anvil.metadata.v1.ReadFeedRequest;
import dev.anvil.metadata.v1.ScanCatalogueGrpc;
import dev.anvil.metadata.v1.ScanCatalogueGrpc.ScanCatalogueBlockingStub;
import dev.anvil.model.DailyWindow;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Channel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.stereotype.Component;

/**
 * Applies the lifecycle rules of a bucket. The task repeats as long as the bucket exists.
 *
 * <p>A small bucket is scanned in every run. The scan of a large one also records which keys become due before the next
 * scan. Until then, runs evaluate only those and the keys in the change feed (ADR 76).
 */
@Component
@EnableConfigurationProperties(ExpirationSettings.class)
final class ExpirationHandler implements TaskHandler {
    /** The look-up of a key costs about as much as this many versions in a scan. */
    private static final int LOOK_UP_COST = 10;

    private static final int EVENTS_PER_PAGE = 100;

    /** A look-up lists its key as a prefix, which many other keys may have. */
    private static final int FIRST_VERSIONS = 16;

    private final ScanCatalogueBlockingStub scans;
    private final FeedCatalogueBlockingStub feeds;
    private final LifecycleCatalogue catalogue;
    private final ExpirationSettings settings;
    private final InstantSource clock;

    ExpirationHandler(
            Channel metadata, LifecycleCatalogue catalogue, ExpirationSettings settings, InstantSource clock) {
        this.scans = ScanCatalogueGrpc.newBlockingStub(metadata);
        this.feeds = FeedCatalogueGrpc.newBlockingStub(metadata);
        this.catalogue = catalogue;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public TaskType type() {
        return TaskType.EXPIRE;
    }

    @Override
    public TaskOutcome handle(Task task, LeaseCheck lease) throws InterruptedException {
        Optional<BucketLifecycle> found = catalogue.find(task.subject());
        if (found.isEmpty()) {
            return new TaskOutcome.Done("the bucket was deleted");
        }
        // A bucket without rules keeps its task, because rules that are added at this moment depend on it.
        if (found.get().document().isEmpty()) {
            return new TaskOutcome.Postponed(untilNextScan(), "the bucket has no lifecycle rules any more");
        }
        try {
            String result = new Run(task, found.get(), lease).finish();
            return new TaskOutcome.Postponed(untilNextScan(), result);
        } catch (RulesChangedException _) {
            return new TaskOutcome.Postponed(Duration.ZERO, "the lifecycle rules were changed; starting again");
        }
    }

    private Duration untilNextScan() {
        Instant now = clock.instant();
        return Duration.between(now, DailyWindow.LOCAL.next(now, settings.every()));
    }

    /** A wrong clock could delete data too early, so the earlier of the worker's and the queue's time counts. */
    private Instant now(Task task) {
        Instant workerTime = clock.instant();
        return workerTime.isBefore(task.due()) ? workerTime : task.due();
    }

    private static final class RulesChangedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** One execution of the task. */
    private final class Run {
        private final String name;
        private final BucketLifecycle bucket;
        private final LeaseCheck lease;
        private final Instant now;
        private final LifecycleRules rules;
        private final String rulesHash;
        private final String prefix;
        private final LifecycleProgress.Builder progress;
        private List<String> dueKeys = List.of();
        private long read;
        private long deleted;

        Run(Task task, BucketLifecycle bucket, LeaseCheck lease) {
            String document = bucket.document().orElseThrow();
            this.name = task.subject();
            this.bucket = bucket;
            this.lease = lease;
            this.now = now(task);
            this.rules = LifecycleDocumentParser.parse(document);
            this.rulesHash = UUID.nameUUIDFromBytes((document + settings.day()).getBytes(StandardCharsets.UTF_8))
                    .toString();
            this.prefix = rules.forVersions().commonPrefix();
            this.progress = advance(AdvanceLifecycleRequest.newBuilder()).getProgress().toBuilder();
        }

        String finish() throws InterruptedException {
            if (!rules.forVersions().rules().isEmpty()) {
                if (!progress.getRules().equals(rulesHash) || !(progress.hasScannedKey() || followFeed())) {
                    beginScan();
                }
                scan();
                while (!dueKeys.isEmpty()) {
                    lookUp(dueKeys);
                }
            }
            int aborted = rules.forUploads().rules().isEmpty() ? 0 : abortUploads();
            requireSameRules();
            return "the last run read " + read + " versions, and deleted " + deleted + " versions and " + aborted
                    + " incomplete uploads";
        }

        /** A run may take hours. If a rule is removed in the meantime, the remaining objects must be kept. */
        private void requireSameRules() {
            lease.requireHeld();
            if (!catalogue.find(name).equals(Optional.of(bucket))) {
                throw new RulesChangedException();
            }
        }

        /** The feed is opened first, so that it has every change that the scan does not see. */
        private void beginScan() {
            boolean isLarge = progress.getVersions() >= settings.largeBucket();
            progress.clear().setRules(rulesHash).setScannedKey("");
            if (isLarge) {
                OpenFeedRequest request = OpenFeedRequest.newBuilder()
                        .setBucketId(IdBytesConverter.of(bucket.id()))
                        .build();
                progress.setCursor(callOnce(() -> feeds.openFeed(request)).getCursor())
                        .setHorizonMillis(now.plus(LifecycleRules.SCAN_INTERVAL).toEpochMilli());
            }
        }

        private void scan() throws InterruptedException {
            ExpirationEvaluator evaluator = evaluator();
            VersionPage page = new VersionPage(List.of(), progress.hasScannedKey(), progress.getScannedKey(), "");
            while (page.more()) {
                page = catalogue.versions(
                        bucket.id(), prefix, page.nextKeyMarker(), page.nextVersionMarker(), LifecycleCatalogue.PAGE);
                versionsIn(page).forEach(evaluator::evaluate);
                if (!page.more()) {
                    evaluator.endKey();
                }
                delete(evaluator);
                SequencedMap<String, Long> ended = evaluator.takeEndedKeys();
                progress.setVersions(progress.getVersions() + page.entries().size());
                if (!page.more()) {
                    progress.clearScannedKey();
                } else if (!ended.isEmpty()) {
                    progress.setScannedKey(ended.sequencedKeySet().getLast());
                }
                save(progress.getCursor().isEmpty() ? Map.of() : ended);
                Thread.sleep(page.more() ? settings.pause() : Duration.ZERO);
            }
        }

        /** Evaluates the keys that have changed. Returns false if a scan is needed instead, or costs less. */
        private boolean followFeed() {
            long lookUps = 0;
            while (now.toEpochMilli() < progress.getHorizonMillis()
                    && lookUps * LOOK_UP_COST <= progress.getVersions()) {
                ReadFeedRequest request = ReadFeedRequest.newBuilder()
                        .setBucketId(IdBytesConverter.of(bucket.id()))
                        .setCursor(progress.getCursor())
                        .setPrefix(prefix)
                        .setLimit(EVENTS_PER_PAGE)
                        .build();
                EventPage page;
                try {
                    page = callOnce(() -> feeds.readFeed(request));
                } catch (ServiceFailure e) {
                    if (e.is(RefusalReason.CURSOR_EXPIRED)) {
                        return false;
                    }
                    throw e;
                }
                progress.setCursor(page.getCursor());
                long readBefore = read;
                lookUp(page.getEventsList().stream()
                        .map(Event::getKey)
                        .distinct()
                        .toList());
                if (!page.getMore()) {
                    return true;
                }
                // Pages without a matching event count too, so that writers cannot keep this loop running.
                lookUps += 1 + page.getEventsCount() + (read - readBefore) / LOOK_UP_COST;
            }
            return false;
        }

        private void lookUp(List<String> keys) {
            ExpirationEvaluator evaluator = evaluator();
            for (String key : keys) {
                VersionPage page = catalogue.versions(bucket.id(), key, "", "", FIRST_VERSIONS);
                while (true) {
                    versionsIn(page)
                            .filter(version -> version.key().value().equals(key))
                            .forEach(evaluator::evaluate);
                    if (!page.more() || !page.nextKeyMarker().equals(key)) {
                        break;
                    }
                    delete(evaluator);
                    page = catalogue.versions(bucket.id(), key, key, page.nextVersionMarker(), LifecycleCatalogue.PAGE);
                }
                evaluator.endKey();
            }
            delete(evaluator);
            Map<String, Long> due = evaluator.takeEndedKeys();
            keys.forEach(key -> due.putIfAbsent(key, 0L));
            save(due);
        }

        private Stream<ObjectSummary> versionsIn(VersionPage page) {
            read += page.entries().size();
            return page.entries().stream().map(ObjectSummary.class::cast);
        }

        private ExpirationEvaluator evaluator() {
            Instant horizon = Instant.ofEpochMilli(progress.getHorizonMillis());
            return new ExpirationEvaluator(
                    rules,
                    settings.calendar(),
                    now,
                    horizon.isAfter(now) ? horizon : now,
                    version -> catalogue.tags(bucket.id(), version.key(), version.version()));
        }

        private void delete(ExpirationEvaluator evaluator) {
            requireSameRules();
            evaluator.takeDeletions().stream()
                    .gather(Gatherers.windowFixed(LifecycleCatalogue.PAGE))
                    .forEach(batch -> {
                        int done = catalogue.delete(bucket.id(), batch);
                        deleted += done;
                        if (done < batch.size()) {
                            // The end of a retention causes no event.
                            batch.forEach(deletion -> evaluator.revisit(deletion.key(), now));
                        }
                    });
        }

        private void save(Map<String, Long> dueMillis) {
            dueKeys = advance(AdvanceLifecycleRequest.newBuilder()
                            .setProgress(progress)
                            .putAllDueMillis(dueMillis))
                    .getDueKeysList();
        }

        private AdvanceLifecycleResponse advance(AdvanceLifecycleRequest.Builder request) {
            request.setBucketId(IdBytesConverter.of(bucket.id())).setNowMillis(now.toEpochMilli());
            return callOnce(() -> scans.advanceLifecycle(request.build()));
        }

        /** Needs no saved position, because a repetition reads again only the uploads that are not due. */
        private int abortUploads() throws InterruptedException {
            String uploadPrefix = rules.forUploads().commonPrefix();
            int aborted = 0;
            UploadPage page = catalogue.uploads(bucket.id(), uploadPrefix, "", "");
            while (true) {
                requireSameRules();
                for (UploadEntry entry : page.entries()) {
                    if (entry instanceof Upload upload
                            && rules.isUploadDue(
                                    settings.calendar(), upload.key().value(), upload.initiated(), now)) {
                        catalogue.abort(new UploadRef(bucket.id(), upload.key(), upload.id()));
                        aborted++;
                    }
                }
                if (!page.more()) {
                    return aborted;
                }
                Thread.sleep(settings.pause());
                page = catalogue.uploads(bucket.id(), uploadPrefix, page.nextKeyMarker(), page.nextUploadMarker());
            }
        }
    }
}
