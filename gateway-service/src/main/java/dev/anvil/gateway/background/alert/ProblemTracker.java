package dev.anvil.gateway.background.alert;

import dev.anvil.gateway.background.alert.AlertLeases.Told;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides when a problem has begun and when it is over, without I/O. A message is the difference between the findings
 * and what the receiver was told, so a failed one needs no queue: the next round arrives at it again.
 */
final class ProblemTracker {
    /** A problem that returns within this time is over only after it was absent for as long. */
    private static final Duration FLAPPING = Duration.ofHours(1);

    private static final int MAX_PROBLEMS = 500;

    private final String region;
    private final Duration delay;
    private final Map<String, Sighting> sightings = new HashMap<>();
    private final Map<String, Instant> recentEnds = new HashMap<>();

    private record Sighting(Instant first, Instant last, boolean flaps) {}

    /** A message, and what the receiver knows once it has accepted it. */
    record Step(AlertMessage message, Told told) {}

    ProblemTracker(String region, Duration delay) {
        this.region = region;
        this.delay = delay;
    }

    /** @param findings the most urgent first */
    Step next(Told told, List<Finding> findings, Instant now) {
        Map<String, Finding> present = byId(findings);
        Map<String, Finding> known = byId(told.problems());
        observe(present, known, now);

        List<Finding> begun = new ArrayList<>();
        List<Finding> lasting = new ArrayList<>();
        List<Finding> muted = new ArrayList<>();
        List<Finding> ended = new ArrayList<>();
        List<Finding> superseded = new ArrayList<>();
        for (Finding before : known.values()) {
            Finding current = present.get(before.id());
            if (current == null) {
                (isOver(before, now) ? ended : lasting).add(before);
            } else if (!current.isProblem()) {
                muted.add(before);
            } else if (current.severity().compareTo(before.severity()) < 0) {
                begun.add(current);
                superseded.add(before);
            } else {
                // It keeps its highest severity, so that a change back and forth is told only once.
                lasting.add(new Finding(
                        current.kind(), current.subject(), before.severity(), current.title(), current.explanation()));
            }
        }
        ended.forEach(problem -> recentEnds.put(problem.id(), now));
        List<Finding> untold = present.values().stream()
                .filter(finding -> finding.isProblem() && !known.containsKey(finding.id()))
                // Tenants can cause these, and must leave room for the failures of the store.
                .filter(finding -> finding.kind() != Kind.MASS_DELETION || known.size() < MAX_PROBLEMS / 2)
                .limit(Math.max(0, MAX_PROBLEMS - known.size()))
                .toList();
        // The effects of a failure appear a little later than the failure, and belong in the same message.
        if (untold.stream().anyMatch(problem -> hasLasted(problem, delay, now))) {
            untold.stream()
                    .filter(problem -> hasLasted(problem, delay.dividedBy(2), now))
                    .forEach(begun::add);
        }
        return new Step(
                new AlertMessage(region, now, begun, lasting, ended, superseded),
                new Told(Stream.of(begun, lasting, muted).flatMap(List::stream).toList(), now));
    }

    /** Returns whether no news and no reminder can become due while the findings stay the same. */
    boolean isSettled(Told told, List<Finding> findings) {
        Set<String> warned = told.problems().stream()
                .filter(problem -> problem.severity() == Severity.WARN)
                .map(Finding::id)
                .collect(Collectors.toSet());
        return byId(findings).keySet().containsAll(sightings.keySet())
                && findings.stream()
                        .filter(Finding::isProblem)
                        .allMatch(problem -> problem.severity() == Severity.WARN && warned.contains(problem.id()));
    }

    /** Forgets the observations, because they have a gap while another gateway has the lease. */
    void reset() {
        sightings.clear();
    }

    private void observe(Map<String, Finding> present, Map<String, Finding> known, Instant now) {
        recentEnds.values().removeIf(end -> hasPassed(FLAPPING, end, now));
        present.keySet().forEach(id -> see(id, now));
        for (Finding problem : known.values()) {
            if (!sightings.containsKey(problem.id())
                    || present.values().stream().anyMatch(other -> hides(other, problem))) {
                see(problem.id(), now);
            }
        }
        // A short absence does not restart the delay, so that a node that crashes again and again is reported.
        sightings
                .entrySet()
                .removeIf(entry -> !present.containsKey(entry.getKey())
                        && !known.containsKey(entry.getKey())
                        && hasPassed(delay, entry.getValue().last(), now));
    }

    private void see(String id, Instant now) {
        Sighting before = sightings.getOrDefault(id, new Sighting(now, now, false));
        sightings.put(id, new Sighting(before.first(), now, before.flaps() || recentEnds.containsKey(id)));
    }

    /** Returns whether the problem cannot be seen because of the other finding, so that its absence means nothing. */
    private static boolean hides(Finding other, Finding problem) {
        return switch (other.kind()) {
            case CATALOGUE_UNREACHABLE, WRONG_CATALOGUE, REDUNDANCY_UNKNOWN -> true;
            case NODE_DOWN -> (problem.subject() + ":").startsWith(other.subject() + ":");
            case DRIVES_FULL, DRIVE_SLOW ->
                problem.kind() == Kind.DRIVE_WARNING && (problem.subject() + ":").startsWith(other.subject() + ":");
            case COUNTING, OBJECTS_UNREADABLE ->
                EnumSet.of(Kind.OBJECTS_DEGRADED, Kind.OBJECTS_UNREADABLE, Kind.NO_REDUNDANCY, Kind.NO_NODE_REDUNDANCY)
                        .contains(problem.kind());
            case OBJECTS_DEGRADED -> problem.kind() == Kind.NO_REDUNDANCY || problem.kind() == Kind.NO_NODE_REDUNDANCY;
            default -> false;
        };
    }

    private boolean hasLasted(Finding problem, Duration time, Instant now) {
        // The node has already watched a slow disk for a while.
        return problem.kind() == Kind.DRIVE_SLOW
                || hasPassed(
                        time,
                        Objects.requireNonNull(sightings.get(problem.id())).first(),
                        now);
    }

    private boolean isOver(Finding problem, Instant now) {
        Sighting sighting = Objects.requireNonNull(sightings.get(problem.id()));
        return !sighting.last().equals(now) && hasPassed(sighting.flaps() ? FLAPPING : delay, sighting.last(), now);
    }

    /** A clock that was set back must not silence the alerts until it has caught up. */
    static boolean hasPassed(Duration time, Instant since, Instant now) {
        return Duration.between(since, now).abs().compareTo(time) >= 0;
    }

    private static Map<String, Finding> byId(List<Finding> findings) {
        Map<String, Finding> byId = new LinkedHashMap<>();
        findings.forEach(finding -> byId.putIfAbsent(finding.id(), finding));
        return byId;
    }
}
