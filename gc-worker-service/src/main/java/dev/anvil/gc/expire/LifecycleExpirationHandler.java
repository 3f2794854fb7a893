package dev.anvil.gc.expire;

import dev.anvil.catalogue.lifecycle.LifecycleDueTimeCalculator;
import dev.anvil.catalogue.lifecycle.LifecycleRules;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadEntry;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.catalogue.queue.Task;
import dev.anvil.gc.expire.LifecycleCatalogueClient.BucketLifecycle;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.TaskHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.model.BucketId;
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
@EnableConfigurationProperties(LifecycleExpirationSettings.class)
final class LifecycleExpirationHandler implements TaskHandler {
    private final LifecycleCatalogueClient contents;
    private final LifecycleExpirationSettings settings;
    private final InstantSource clock;

    LifecycleExpirationHandler(
            LifecycleCatalogueClient contents, LifecycleExpirationSettings settings, InstantSource clock) {
        this.contents = contents;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public TaskType type() {
        return TaskType.EXPIRE;
    }

    @Override
    public TaskOutcome handle(Task task, LeaseCheck lease) throws InterruptedException {
        Optional<BucketLifecycle> found = contents.find(task.subject());
        if (found.isEmpty()) {
            return new TaskOutcome.Done("the bucket was deleted");
        }
        // A bucket without rules keeps its task, because rules that are added at this moment depend on it.
        Optional<LifecycleRules> rules = found.get().rules();
        if (rules.isEmpty()) {
            return new TaskOutcome.Postponed(settings.every(), "the bucket has no lifecycle rules any more");
        }
        BucketId bucket = found.get().id();
        // A scan may take hours. If a rule is removed in the meantime, the remaining objects must be kept.
        BooleanSupplier unchanged = () ->
                contents.find(task.subject()).flatMap(BucketLifecycle::rules).equals(rules);
        Instant now = now(task);
        int deleted = expireVersions(bucket, rules.get(), now, unchanged, lease);
        int aborted = abortUploads(bucket, rules.get(), now, unchanged, lease);
        if (!unchanged.getAsBoolean()) {
            return new TaskOutcome.Postponed(Duration.ZERO, "the lifecycle rules were changed; starting again");
        }
        return new TaskOutcome.Postponed(
                settings.every(),
                "the last run deleted " + deleted + " versions and " + aborted + " incomplete uploads");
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
                rules, settings.calendar(), now, version -> contents.tags(bucket, version.key(), version.version()));
        String prefix = rules.commonPrefix();
        int deleted = 0;
        VersionPage page = contents.versions(bucket, prefix, "", "");
        while (true) {
            lease.requireHeld();
            if (!unchanged.getAsBoolean()) {
                return deleted;
            }
            deleted += contents.delete(bucket, evaluator.evaluate(page.entries()));
            if (!page.more()) {
                return deleted + contents.delete(bucket, evaluator.end());
            }
            Thread.sleep(settings.pause());
            page = contents.versions(bucket, prefix, page.nextKeyMarker(), page.nextVersionMarker());
        }
    }

    private int abortUploads(
            BucketId bucket, LifecycleRules rules, Instant now, BooleanSupplier unchanged, LeaseCheck lease)
            throws InterruptedException {
        LifecycleDueTimeCalculator calendar = settings.calendar();
        String prefix = rules.commonPrefix();
        int aborted = 0;
        UploadPage page = contents.uploads(bucket, prefix, "", "");
        while (true) {
            lease.requireHeld();
            if (!unchanged.getAsBoolean()) {
                return aborted;
            }
            for (UploadEntry entry : page.entries()) {
                if (entry instanceof Upload upload
                        && rules.isUploadDue(calendar, upload.key().value(), upload.initiated(), now)) {
                    contents.abort(new UploadRef(bucket, upload.key(), upload.id()));
                    aborted++;
                }
            }
            if (!page.more()) {
                return aborted;
            }
            Thread.sleep(settings.pause());
            page = contents.uploads(bucket, prefix, page.nextKeyMarker(), page.nextUploadMarker());
        }
    }
}
