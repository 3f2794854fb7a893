package dev.anvil.gateway.background.alert;

import dev.anvil.gateway.background.alert.AlertLeases.Told;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.runtime.failure.ServiceFailure;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This gateway's messages to one receiver. A message is sent before it is recorded, so a crash can repeat it but not
 * lose it. An outage of the catalogue cannot be recorded there, and is tracked apart, in memory.
 */
final class AlertChannel {
    private static final Logger LOG = LoggerFactory.getLogger(AlertChannel.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);

    /** The pause grows beyond the lease, so that another gateway takes over, which may reach the receiver. */
    private static final int MAX_DOUBLINGS = 5;

    private static final int MAX_FAREWELLS = 3;

    /** Delivers a message. The text of a failure contains no secret. */
    interface Delivery {
        void send(AlertReceiver receiver, AlertMessage message) throws IOException;
    }

    /** What this gateway sees in one round. */
    interface Observation {
        /** Returns why the catalogue is not available, if that is known already. */
        Optional<String> outage();

        List<Finding> findings();

        List<Finding> findingsWithoutCatalogue(String reason);
    }

    private record Failure(String reason, Instant time, int doublings) {}

    private final AlertReceiver receiver;
    private final String region;
    private final AlertLeases leases;
    private final Delivery delivery;
    private final InstantSource clock;
    private final ProblemTracker problems;
    private final ProblemTracker outages;
    private Optional<Told> unrecorded = Optional.empty();

    /**
     * What the receiver knows, if the last round had nothing left to tell. The lease then lapses until the findings
     * change, because its commits would keep the disks awake.
     */
    private Optional<Told> toldAtRest = Optional.empty();

    private int failedFarewells;
    private Told toldOfOutage = Told.NOTHING;
    private volatile Optional<Failure> failure = Optional.empty();

    AlertChannel(AlertReceiver receiver, String region, AlertLeases leases, Delivery delivery, InstantSource clock) {
        this.receiver = receiver;
        this.region = region;
        this.leases = leases;
        this.delivery = delivery;
        this.clock = clock;
        this.problems = new ProblemTracker(region, receiver.delay());
        this.outages = new ProblemTracker(region, receiver.delay());
    }

    void run(Observation observation) {
        if (failure.filter(this::isRecent).isPresent()) {
            return;
        }
        try {
            Optional<String> outage = observation.outage();
            if (outage.isEmpty()) {
                outage = tellProblems(observation);
            }
            if (outage.isPresent()) {
                problems.reset();
            }
            tellOutage(outage, observation);
            failure = Optional.empty();
        } catch (IOException e) {
            LOG.warn("An alert cannot be sent and will be retried: {}: {}", receiver, e.getMessage());
            int doublings = failure.map(last -> Math.min(last.doublings() + 1, MAX_DOUBLINGS))
                    .orElse(0);
            failure = Optional.of(new Failure(String.valueOf(e.getMessage()), clock.instant(), doublings));
        }
    }

    /**
     * Tells the receiver that it was removed or changed, which a stolen key must not be able to do unnoticed. Returns
     * false if the next round should try again.
     */
    boolean sayFarewell() {
        try {
            if (receiver.format() != AlertFormat.HEARTBEAT && lease().isPresent()) {
                delivery.send(receiver, AlertMessage.farewell(receiver.name(), region, clock.instant()));
            }
            return true;
        } catch (IOException | ServiceFailure e) {
            LOG.warn("A former receiver of alerts cannot be told of the change: {}: {}", receiver, e.getMessage());
            return ++failedFarewells >= MAX_FAREWELLS;
        }
    }

    Optional<Finding> finding() {
        return failure.map(last -> new Finding(
                Kind.ALERTS_FAIL,
                receiver.name(),
                Severity.WARN,
                "Alerts cannot be sent to " + receiver.name(),
                "The reason: " + last.reason() + ". Anvil keeps trying, and `anvil alerts test` tries at once."));
    }

    private boolean isRecent(Failure last) {
        return !ProblemTracker.hasPassed(
                FIRST_PAUSE.multipliedBy(1L << last.doublings()), last.time(), clock.instant());
    }

    /** Returns the reason if the catalogue fails. It may answer reads and yet accept no writes. */
    private Optional<String> tellProblems(Observation observation) throws IOException {
        try {
            Optional<Told> remembered =
                    toldAtRest.filter(known -> leases.mayLapse() && problems.isSettled(known, observation.findings()));
            toldAtRest = Optional.empty();
            Optional<Told> told = remembered.or(this::lease);
            if (told.isEmpty()) {
                problems.reset();
                return Optional.empty();
            }
            List<Finding> findings = observation.findings().stream()
                    .filter(finding -> finding.kind() != Kind.ALERTS_FAIL
                            || !finding.subject().equals(receiver.name()))
                    .toList();
            // An outage that has begun since the lease was renewed is left to the next round.
            if (findings.stream().anyMatch(Finding::isOutage)) {
                return Optional.empty();
            }
            Optional<Told> sent = tell(problems, told.get(), findings);
            unrecorded = sent.filter(_ -> remembered.isEmpty());
            boolean hasLease = unrecorded.isEmpty() || lease().isPresent();
            if (hasLease && problems.isSettled(told.get(), findings)) {
                toldAtRest = sent.or(() -> told);
            }
            return Optional.empty();
        } catch (ServiceFailure e) {
            return Optional.of(e.message());
        }
    }

    private Optional<Told> lease() {
        Optional<Told> stored = leases.lease(receiver.key(), unrecorded);
        unrecorded = Optional.empty();
        return stored;
    }

    /** A heartbeat reports an outage by its absence. */
    private void tellOutage(Optional<String> reason, Observation observation) throws IOException {
        if (receiver.format() != AlertFormat.HEARTBEAT) {
            List<Finding> outage = reason.filter(_ -> !toldOfOutage.problems().isEmpty() || leases.reportsOutages())
                    .map(observation::findingsWithoutCatalogue)
                    .map(AlertChannel::outageWithItsCauses)
                    .orElse(List.of());
            toldOfOutage = tell(outages, toldOfOutage, outage).orElse(toldOfOutage);
        }
    }

    private static List<Finding> outageWithItsCauses(List<Finding> findings) {
        String others = findings.stream()
                .filter(finding -> !finding.isOutage() && finding.severity() == Severity.BAD)
                .map(finding -> " " + finding.title() + ".")
                .collect(Collectors.joining());
        return findings.stream()
                .filter(Finding::isOutage)
                .map(outage ->
                        new Finding(outage.kind(), outage.severity(), outage.title(), outage.explanation() + others))
                .toList();
    }

    /** Returns what the receiver knows now, or empty if no message was due. */
    private Optional<Told> tell(ProblemTracker tracker, Told told, List<Finding> findings) throws IOException {
        Instant now = clock.instant();
        ProblemTracker.Step step = tracker.next(told, findings, now);
        if (!receiver.format()
                .isDue(step.message(), Duration.between(told.time(), now).abs())) {
            return Optional.empty();
        }
        delivery.send(receiver, step.message());
        if (step.message().hasNews()) {
            LOG.info("An alert was sent: {}: {}", receiver, step.message().title());
        }
        return Optional.of(step.told());
    }
}
