package dev.anvil.metadata.history;

import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.database.CatalogueActivity;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.runtime.background.BackgroundTask;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The background work for the history. Every replica of the service runs it concurrently. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnRegionalDatabase
@EnableConfigurationProperties(HistorySettings.class)
class HistoryConfiguration {
    private static final Duration SHORT_PAUSE = Duration.ofMillis(10);
    private static final Duration CLOCK_CHECK_INTERVAL = Duration.ofSeconds(10);

    /** The usage of buckets is reported about as often. */
    private static final int PAUSES_PER_REPORT = 6;

    @Bean
    BackgroundTask expiryOfHistory(
            HistoryExpiry expiry,
            HistoryEviction eviction,
            DatabaseSpaceGuard space,
            CatalogueActivity activity,
            HistorySettings settings) {
        return whileWorkRemains("history-expiry", settings, () -> {
            if (space.isFull()) {
                eviction.makeRoomForDeletions();
            } else if (activity.isIdle()) {
                return false;
            }
            boolean more = expiry.deleteDiscardedRows();
            return expiry.expire() || more;
        });
    }

    @Bean
    BackgroundTask runningChanges(ChangeExecutor changes, HistorySettings settings) {
        return whileWorkRemains("restores-and-merges", settings, changes::continueRunning);
    }

    @Bean
    BackgroundTask clockCheck(BucketHistoryStore histories) {
        return BackgroundTask.every(CLOCK_CHECK_INTERVAL, "clock-check", histories::checkClock);
    }

    @Bean
    BackgroundTask snapshotSchedules(BucketSnapshotStore snapshots, HistorySettings settings) {
        return whileWorkRemains("snapshot-schedules", settings, snapshots::followSchedules);
    }

    @Bean
    @ConditionalOnGlobalDatabase
    BackgroundTask branchExpiry(BranchStore branches, HistorySettings settings) {
        return whileWorkRemains("branch-expiry", settings, branches::deleteExpired);
    }

    @Bean
    @ConditionalOnGlobalDatabase
    BackgroundTask historyUsage(HistoryQuotaEnforcer quotas, MassDeletionMeters meters, HistorySettings settings) {
        return BackgroundTask.every(settings.pause().multipliedBy(PAUSES_PER_REPORT), "history-usage", () -> {
            meters.update();
            quotas.enforce();
        });
    }

    @Bean
    @ConditionalOnGlobalDatabase
    BackgroundTask tenantLimits(TenantLimitSynchronizer limits, HistorySettings settings) {
        return BackgroundTask.every(
                settings.pause().multipliedBy(PAUSES_PER_REPORT), "tenant-limits", limits::synchronize);
    }

    private static BackgroundTask whileWorkRemains(String name, HistorySettings settings, BooleanSupplier step) {
        return new BackgroundTask(name, () -> step.getAsBoolean() ? SHORT_PAUSE : settings.pause());
    }
}
