package dev.anvil.gateway.background.finding;

import static dev.anvil.model.QuantityFormat.count;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.admin.v1.EventTargetStatus;
import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.gateway.backend.catalogue.CatalogueAvailability;
import dev.anvil.metadata.v1.ListMassDeletionsResponse.Deletion;
import dev.anvil.model.Author;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.finding.FindingSource;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.status.DriveSpace;
import dev.anvil.status.NodeInfo;
import dev.anvil.status.SpaceGrowth;
import dev.anvil.status.TaskMessages;
import dev.anvil.status.TrafficStatistics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The one source of the findings for the console, the commands and the alerts. A check that is impossible is a finding
 * too, so an empty list means that everything is fine.
 */
public final class FindingCollector {
    private static final Duration RECENT = Duration.ofMinutes(5);
    private static final double MAX_FAILURE_RATIO = 0.01;
    private static final int MIN_FAILURES = 10;
    private static final Duration MAX_NOTIFICATION_LAG = Duration.ofMinutes(15);

    /** A smaller store may be a trial, which should not begin with a warning. */
    private static final long BYTES_WORTH_A_BACKUP = 10L << 30;

    private final StoreFacts facts;
    private final Supplier<RedundancyReport> redundancy;
    private final CatalogueAvailability catalogue;
    private final FindingSource own;
    private final Supplier<List<Mute>> storedMutes;
    private final InstantSource clock;
    private final Supplier<SpaceGrowth> growth;
    private final Supplier<CountTasksResponse> taskCounts;
    private final Supplier<List<EventTargetStatus>> eventTargets;
    private volatile List<Mute> mutes = List.of();
    private volatile boolean hasShared;

    FindingCollector(
            StoreFacts facts,
            Supplier<RedundancyReport> redundancy,
            CatalogueAvailability catalogue,
            FindingSource own,
            Supplier<List<Mute>> storedMutes,
            InstantSource clock) {
        this.facts = facts;
        this.redundancy = redundancy;
        this.catalogue = catalogue;
        this.own = own;
        this.storedMutes = storedMutes;
        this.clock = clock;
        this.growth = keptFor(RECENT, clock, () -> SpaceGrowth.of(facts.traffic(Instant.EPOCH)));
        this.taskCounts = keptFor(Duration.ofMinutes(1), clock, facts::tasks);
        this.eventTargets = keptFor(Duration.ofMinutes(1), clock, facts::eventTargets);
    }

    /** Returns the findings of the region, the most urgent first. */
    public List<Finding> collect() {
        return catalogue.problem().map(this::collectWithoutCatalogue).orElseGet(() -> collect(this::addAll));
    }

    /** Returns the outage, and what the membership and this gateway know. */
    public List<Finding> collectWithoutCatalogue(String reason) {
        return collect(findings -> {
            findings.add(catalogue.isWrong() ? Finding.ofWrongCatalogue(reason) : Finding.ofOutage(reason));
            findings.addAll(NodeFindings.of(facts.cluster(), Optional.empty(), clock.instant()));
        });
    }

    /** Shares the findings that only this gateway knows, and reads the mutes so that they apply during an outage. */
    public void synchronize() {
        List<Finding> findings = own.findings();
        if (hasShared || !findings.isEmpty()) {
            facts.share(findings);
            hasShared = !findings.isEmpty();
        }
        mutes = storedMutes.get();
    }

    private List<Finding> collect(Consumer<List<Finding>> checks) {
        List<Finding> findings = new ArrayList<>(own.findings());
        attempt(findings, () -> checks.accept(findings));
        mutes.forEach(mute -> findings.replaceAll(finding -> mute.applyTo(finding, clock.instant())));
        return findings.stream()
                .distinct()
                .sorted(Comparator.comparing(Finding::severity).thenComparing(Finding::kind))
                .toList();
    }

    /** A check that fails does not prevent the others. Only the first failure is reported. */
    private static void attempt(List<Finding> findings, Runnable check) {
        try {
            check.run();
        } catch (ServiceFailure e) {
            if (e.reason().equals(StoreFacts.NO_MEMBERSHIP)) {
                findings.add(new Finding(
                        Kind.SERVICE_MISSING,
                        "membership",
                        Severity.BAD,
                        "This gateway reaches no membership service",
                        "Requests use the last known list of nodes, but new, moved and failed nodes are not noticed."
                                + " Start a membership service, or check MEMBERSHIP_ADDRS."));
            } else if (findings.stream().noneMatch(finding -> finding.kind() == Kind.REDUNDANCY_UNKNOWN)) {
                findings.add(new Finding(
                        Kind.REDUNDANCY_UNKNOWN,
                        Severity.WARN,
                        "The state of the store is not completely known",
                        "A service does not answer: " + e.message() + "."));
            }
        }
    }

    private void addAll(List<Finding> findings) {
        RedundancyReport report = redundancy.get();
        findings.addAll(report.findings());
        attempt(findings, () -> addCluster(report, findings));
        if (!report.isKnown()) {
            // Each of the other checks would wait for the catalogue in vain.
            return;
        }
        attempt(findings, () -> addFailedRequests(findings));
        attempt(findings, () -> addHaltedDeletion(findings));
        attempt(findings, () -> addTasks(findings));
        attempt(findings, () -> addDelayedNotifications(findings));
        attempt(findings, () -> facts.massDeletions().forEach(deletion -> findings.add(of(deletion))));
        attempt(findings, () -> findings.addAll(facts.sharedFindings()));
        mutes = storedMutes.get();
    }

    private void addCluster(RedundancyReport report, List<Finding> findings) {
        ClusterView cluster = facts.cluster();
        findings.addAll(NodeFindings.of(cluster, Optional.of(report), clock.instant()));
        NodeFindings.replaceAdviceIfNoWorker(findings);
        if (!report.isKnown()) {
            return;
        }
        // During an outage of the catalogue, the tasks of every node would only repeat it.
        findings.addAll(NodeFindings.ofTasks(cluster));
        DriveSpace space = DriveSpace.of(NodeInfo.all(cluster));
        addMissingBackup(report, space, findings);
        report.catalogue()
                .forEach(server -> SpaceFindings.ofCatalogue(server, catalogue.isFull(), space)
                        .ifPresent(findings::add));
        SpaceDescription description = facts.space();
        findings.addAll(SpaceFindings.ofHistory(description));
        SpaceFindings.ofDrives(space, description, growth).ifPresent(findings::add);
    }

    /** For the answers that cost the catalogue most, such as the samples of a whole hour. */
    private static <T> Supplier<T> keptFor(Duration time, InstantSource clock, Supplier<T> source) {
        LoadingCache<Boolean, T> cache = Caffeine.newBuilder()
                .expireAfterWrite(time)
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
                .build(_ -> source.get());
        return () -> cache.get(true);
    }

    /** An external server may have backups that Anvil cannot see. */
    private static void addMissingBackup(RedundancyReport report, DriveSpace space, List<Finding> findings) {
        if (report.backup().isNotSetUp()
                && !report.isEphemeral()
                && space.usedBytes() >= BYTES_WORTH_A_BACKUP
                && report.catalogue().stream().noneMatch(CatalogueServer::isExternal)) {
            findings.add(new Finding(
                    Kind.NO_BACKUP,
                    Severity.WARN,
                    "The store has no backup",
                    "`anvil up --backup-to FOLDER` creates one every day."));
        }
    }

    private void addFailedRequests(List<Finding> findings) {
        List<TrafficStatistics> recent = facts.traffic(clock.instant().minus(RECENT));
        long failures =
                recent.stream().mapToLong(TrafficStatistics::serverErrors).sum();
        long requests =
                recent.stream().mapToLong(sample -> sample.requests().total()).sum();
        if (failures >= MIN_FAILURES && failures > requests * MAX_FAILURE_RATIO) {
            findings.add(new Finding(
                    Kind.REQUESTS_FAIL,
                    "",
                    Severity.BAD,
                    count(failures, "request", "requests") + " failed in the last five minutes",
                    "The page Requests of the console and the logs of the gateways show the causes.",
                    "/requests?status=FAILED"));
        }
    }

    private void addHaltedDeletion(List<Finding> findings) {
        if (facts.isDeletionHalted()) {
            findings.add(new Finding(
                    Kind.DELETION_HALTED,
                    "",
                    Severity.WARN,
                    "Deletion of shards is halted after a restore or a recovery",
                    "No space is freed. Check `anvil admin verify`. If no newer backup or copy exists, run"
                            + " `anvil admin sweep resume`, which also deletes the data that this catalogue lacks.",
                    "/admin/tasks"));
        }
    }

    private void addTasks(List<Finding> findings) {
        CountTasksResponse tasks = taskCounts.get();
        long failed = TaskMessages.count(tasks, TaskState.TASK_STATE_DEAD_LETTER);
        if (failed > 0) {
            findings.add(new Finding(
                    Kind.TASKS_FAILED,
                    "",
                    Severity.WARN,
                    count(failed, "background task", "background tasks") + " failed permanently",
                    "See the errors and retry the tasks, in the console or with `anvil admin tasks`.",
                    "/admin/tasks?state=dead-letter"));
        }
        if (facts.cluster().getDrainingDrivesCount() > 0) {
            findings.addAll(NodeFindings.ofDrains(NodeInfo.active(facts.cluster()), facts.drainDelays()));
        }
    }

    private void addDelayedNotifications(List<Finding> findings) {
        for (EventTargetStatus target : eventTargets.get()) {
            if (target.getLagSeconds() > MAX_NOTIFICATION_LAG.toSeconds()) {
                findings.add(new Finding(
                        Kind.NOTIFICATIONS_DELAYED,
                        target.getTarget(),
                        Severity.WARN,
                        "Notifications for " + target.getTarget() + " are more than " + MAX_NOTIFICATION_LAG.toMinutes()
                                + " minutes behind",
                        "The target misses the events that expire before they are sent."
                                + " `anvil admin events status` shows the reason for the delay."));
            }
        }
    }

    private static Finding of(Deletion deletion) {
        Author author = Author.parse(deletion.getAuthor());
        return new Finding(
                Kind.MASS_DELETION,
                deletion.getBucket(),
                Severity.WARN,
                count(deletion.getObjects(), "object", "objects") + " in " + deletion.getBucket()
                        + " were deleted or overwritten",
                "That is unusual for this bucket of the tenant " + deletion.getTenant()
                        + (author == null ? "" : ", and was done by " + author.displayName())
                        + ". " + undoAdvice(deletion) + " `anvil history " + deletion.getBucket()
                        + " --dismiss` ends this warning.",
                "/buckets/" + deletion.getBucket());
    }

    private static String undoAdvice(Deletion deletion) {
        if (deletion.getUndoAt().isEmpty()) {
            return "The history no longer covers all of it. `anvil undo " + deletion.getBucket()
                    + "` lists the changes that can still be undone.";
        }
        // The command has exact times, and only the client knows the time zone of its user.
        return "To undo it, open the bucket in the console, or run the command that `anvil history "
                + deletion.getBucket() + "` prints.";
    }
}
