package dev.anvil.gc.expire;

import dev.anvil.catalogue.lifecycle.LifecycleCalendar;
import dev.anvil.catalogue.lifecycle.LifecycleRules;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadEntry;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.gc.expire.LifecycleCatalogue.BucketLifecycle;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.model.BucketId;
import dev.anvil.model.DailyWindow;
import dev.anvil.model.task.TaskType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.stereotype.Component;

/** Applies the lifecycle rules of a bucket. The task repeats as long as the bucket exists. */
@Component
@EnableConfigurationProperties(ExpirationSettings.class)
final class ExpirationHandler implements TaskHandler {
    private final LifecycleCatalogue catalogue;
    private final ExpirationSettings settings;
    private final InstantSource clock;

    ExpirationHandler(LifecycleCatalogue catalogue, ExpirationSettings settings, InstantSource clock) {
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
        Optional<LifecycleRules> rules = found.get().rules();
        if (rules.isEmpty()) {
            return new TaskOutcome.Postponed(untilNextScan(), "the bucket has no lifecycle rules any more");
        }
        BucketId bucket = found.get().id();
        // A scan may take hours. If a rule is removed in the meantime, the remaining objects must be kept.
        BooleanSupplier unchanged = () ->
                catalogue.find(task.subject()).flatMap(BucketLifecycle::rules).equals(rules);
        Instant now = now(task);
        int deleted = expireVersions(bucket, rules.get(), now, unchanged, lease);
        int aborted = abortUploads(bucket, rules.get(), now, unchanged, lease);
        if (!unchanged.getAsBoolean()) {
            return new TaskOutcome.Postponed(Duration.ZERO, "the lifecycle rules were changed; starting again");
        }
        return new TaskOutcome.Postponed(
                untilNextScan(),
                "the last run deleted " + deleted + " versions and " + aborted + " incomplete uploads");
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

    private int expireVersions(
            BucketId bucket, LifecycleRules rules, Instant now, BooleanSupplier unchanged, LeaseCheck lease)
            throws InterruptedException {
        ExpirationEvaluator evaluator = new ExpirationEvaluator(
                rules, settings.calendar(), now, version -> catalogue.tags(bucket, version.key(), version.version()));
        String prefix = rules.commonPrefix();
        int deleted = 0;
        VersionPage page = catalogue.versions(bucket, prefix, "", "");
        while (true) {
            lease.requireHeld();
            if (!unchanged.getAsBoolean()) {
                return deleted;
            }
            deleted += catalogue.delete(bucket, evaluator.evaluate(page.entries()));
            if (!page.more()) {
                return deleted + catalogue.delete(bucket, evaluator.end());
            }
            Thread.sleep(settings.pause());
            page = catalogue.versions(bucket, prefix, page.nextKeyMarker(), page.nextVersionMarker());
        }
    }

    private int abortUploads(
            BucketId bucket, LifecycleRules rules, Instant now, BooleanSupplier unchanged, LeaseCheck lease)
            throws InterruptedException {
        LifecycleCalendar calendar = settings.calendar();
        String prefix = rules.commonPrefix();
        int aborted = 0;
        UploadPage page = catalogue.uploads(bucket, prefix, "", "");
        while (true) {
            lease.requireHeld();
            if (!unchanged.getAsBoolean()) {
                return aborted;
            }
            for (UploadEntry entry : page.entries()) {
                if (entry instanceof Upload upload
                        && rules.isUploadDue(calendar, upload.key().value(), upload.initiated(), now)) {
                    catalogue.abort(new UploadRef(bucket, upload.key(), upload.id()));
                    aborted++;
                }
            }
            if (!page.more()) {
                return aborted;
            }
            Thread.sleep(settings.pause());
            page = catalogue.uploads(bucket, prefix, page.nextKeyMarker(), page.nextUploadMarker());
        }
    }
}
