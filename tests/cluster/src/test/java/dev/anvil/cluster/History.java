package dev.anvil.cluster;

import static dev.anvil.cluster.Attempt.ABSENT;
import static dev.anvil.cluster.Attempt.ANY;
import static dev.anvil.cluster.Attempt.CONTENT;
import static dev.anvil.cluster.Attempt.DELETE_MARKER;
import static dev.anvil.cluster.Attempt.LEGAL_HOLD;
import static dev.anvil.cluster.Attempt.NULL_VERSION;
import static dev.anvil.cluster.Attempt.RETENTION;

import dev.anvil.cluster.Attempt.Outcome;
import dev.anvil.cluster.Attempt.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * All changes that clients requested, and the states that are possible afterwards.
 *
 * <p>Each property of a version or bucket is a register. Its last value comes from a request that had not ended before
 * another successful one began. Sites that replicate to each other share the properties of versions, except access
 * control lists and deletions of single versions. These may only prevent that another site receives the version or its
 * changes.
 */
final class History {
    private static final String COMPLIANCE = "COMPLIANCE";
    private static final Set<String> LOCAL = Set.of(Attempt.ACL);
    private static final int RECENT = 5;

    private final LongSupplier clock;
    private final List<Attempt> attempts = new ArrayList<>();
    private final Map<Target, List<Attempt>> byTarget = new LinkedHashMap<>();

    /** The properties of the versions and buckets of a site. The versions of a key begin with the latest one. */
    record State(String site, Map<Target, Map<String, String>> properties) {}

    /** @param clock returns nanoseconds */
    History(LongSupplier clock) {
        this.clock = clock;
    }

    synchronized Attempt begin(String site, Target target) {
        Attempt attempt = new Attempt(attempts.size(), site, target, clock);
        attempts.add(attempt);
        return attempt;
    }

    /** Returns one of the latest versions of a key that requests have created. */
    synchronized Optional<Attempt> recentVersion(String bucket, String key, Random random) {
        List<Attempt> created = attempts.reversed().stream()
                .filter(attempt -> attempt.outcome() == Outcome.DONE)
                .filter(attempt -> attempt.target().bucket().equals(bucket)
                        && attempt.target().key().equals(key))
                .filter(attempt -> attempt.values().containsKey(CONTENT) && !attempt.isDeletionOfVersion())
                .limit(RECENT)
                .toList();
        return created.isEmpty() ? Optional.empty() : Optional.of(created.get(random.nextInt(created.size())));
    }

    /** Changes of objects in this time may be lost, because an earlier state was restored. */
    synchronized void forget(long from, long to) {
        attempts.stream()
                .filter(attempt -> attempt.ended() > from
                        && attempt.began() < to
                        && !attempt.target().key().isEmpty())
                .forEach(Attempt::forget);
    }

    synchronized int size() {
        return attempts.size();
    }

    /** Returns what contradicts the acknowledged changes. */
    synchronized List<String> contradictions(List<State> states) {
        List<String> problems = new ArrayList<>();
        states.forEach(this::resolveUnknownVersions);
        byTarget.clear();
        attempts.stream()
                .filter(attempt -> attempt.outcome() != Outcome.REFUSED)
                .forEach(attempt -> byTarget.computeIfAbsent(attempt.target(), _ -> new ArrayList<>())
                        .add(attempt));
        Set<Target> targets = new LinkedHashSet<>(byTarget.keySet());
        states.forEach(state -> targets.addAll(state.properties().keySet()));
        for (Target target : targets) {
            if (target.isKnown()) {
                for (State state : states) {
                    checkProperties(target, state, problems);
                }
                checkAgreement(target, states, problems);
                checkLocks(target, problems);
            }
        }
        states.forEach(state -> checkOrder(state, problems));
        return problems;
    }

    /** Finds the versions of requests without an answer. */
    private void resolveUnknownVersions(State state) {
        state.properties().forEach((target, properties) -> {
            String content = properties.getOrDefault(CONTENT, ABSENT);
            if (attempts.stream()
                    .noneMatch(attempt -> attempt.target().equals(target)
                            && attempt.value(CONTENT).equals(content))) {
                attempts.stream()
                        .filter(attempt -> attempt.outcome() == Outcome.UNKNOWN
                                && attempt.target().equals(Target.unknownVersion(target.bucket(), target.key()))
                                && attempt.value(CONTENT).equals(content))
                        .findFirst()
                        .ifPresent(attempt -> attempt.find(target.version()));
            }
        });
    }

    private void checkProperties(Target target, State state, List<String> problems) {
        Map<String, String> found = state.properties().getOrDefault(target, Map.of());
        List<Attempt> changes = changesOf(target, state.site());
        Set<String> names = new LinkedHashSet<>();
        if (!target.key().isEmpty() && Set.of(ABSENT, DELETE_MARKER).contains(found.getOrDefault(CONTENT, ABSENT))) {
            names.add(CONTENT);
        } else {
            changes.forEach(change -> names.addAll(change.values().keySet()));
        }
        for (String name : names) {
            String value = found.getOrDefault(name, ABSENT);
            List<Attempt> writes = changes.stream()
                    .filter(change -> change.values().containsKey(name))
                    .filter(change -> !LOCAL.contains(name) || change.site().equals(state.site()))
                    .toList();
            boolean unset = writes.isEmpty() && !name.equals(CONTENT);
            if (!unset && !isPossible(name, value, writes, state.site())) {
                problems.add(state.site() + ": " + name + " of " + target + " is '" + value + "' after " + writes);
            }
        }
    }

    private List<Attempt> changesOf(Target target, String site) {
        List<Attempt> changes = new ArrayList<>(byTarget.getOrDefault(target, List.of()));
        if (target.key().isEmpty()) {
            changes.removeIf(change -> !change.site().equals(site));
        } else if (target.version().equals(NULL_VERSION)) {
            // They may have replaced or deleted this version.
            changes.addAll(byTarget.getOrDefault(Target.unknownVersion(target.bucket(), target.key()), List.of()));
        }
        if (changes.stream()
                .anyMatch(change -> change.site().equals(site)
                        && change.values().containsKey(CONTENT)
                        && !change.isDeletionOfVersion())) {
            changes.removeIf(change -> !change.site().equals(site) && change.isDeletionOfVersion());
        }
        return changes;
    }

    private boolean isPossible(String name, String value, List<Attempt> writes, String site) {
        if (name.equals(RETENTION)
                && (value.startsWith(COMPLIANCE)
                        || writes.stream().anyMatch(write -> isDone(write, site) && isCompliance(write)))) {
            // It can only be extended, whatever the order of the changes.
            return writes.stream().anyMatch(write -> isValue(write, name, value))
                    && writes.stream()
                            .filter(write -> isDone(write, site) && isCompliance(write))
                            .allMatch(write -> value.startsWith(COMPLIANCE)
                                    && write.value(name).compareTo(value) <= 0);
        }
        // Replicas are private at first, whatever their original is.
        boolean initial = value.equals(ABSENT) || (name.equals(Attempt.ACL) && value.equals("private"));
        return (initial && writes.stream().noneMatch(write -> isDone(write, site)))
                || writes.stream()
                        .filter(write -> isValue(write, name, value))
                        .anyMatch(write ->
                                writes.stream().noneMatch(later -> isDone(later, site) && write.isBefore(later)));
    }

    private static boolean isCompliance(Attempt write) {
        return write.value(RETENTION).startsWith(COMPLIANCE);
    }

    /** A site does not send what it has deleted for good, and its deletions have no certain effect elsewhere. */
    private boolean isDone(Attempt write, String site) {
        return write.outcome() == Outcome.DONE
                && write.target().isKnown()
                && (write.site().equals(site) || !mayBeDeleted(write.target(), write.site()));
    }

    private boolean mayBeDeleted(Target version, String site) {
        return byTarget.getOrDefault(version, List.of()).stream()
                .anyMatch(
                        change -> change.isDeletionOfVersion() && change.site().equals(site));
    }

    private static boolean isValue(Attempt write, String name, String value) {
        String written = write.value(name);
        return written.equals(value)
                || written.equals(ANY)
                || value.equals(ANY)
                // Without versioning, a deletion leaves no delete marker.
                || name.equals(CONTENT)
                        && value.equals(ABSENT)
                        && written.equals(DELETE_MARKER)
                        && !write.target().isKnown();
    }

    private void checkAgreement(Target target, List<State> states, List<String> problems) {
        if (target.key().isEmpty()) {
            return;
        }
        // A bucket may have a default for versions without retention, also for replicas.
        boolean retained = byTarget.getOrDefault(target, List.of()).stream()
                .anyMatch(
                        change -> !change.values().getOrDefault(RETENTION, ANY).equals(ANY));
        List<Map<String, String>> found = states.stream()
                .map(state -> state.properties().get(target))
                .filter(Objects::nonNull)
                .map(properties -> {
                    Map<String, String> shared = new LinkedHashMap<>(properties);
                    shared.keySet().removeAll(LOCAL);
                    if (!retained) {
                        shared.remove(RETENTION);
                    }
                    return shared;
                })
                .distinct()
                .toList();
        if (found.size() > 1) {
            problems.add("the sites disagree on " + target + ": " + found);
        }
    }

    /** A locked version can only be deleted after its lock was removed. */
    private void checkLocks(Target target, List<String> problems) {
        List<Attempt> changes = byTarget.getOrDefault(target, List.of());
        for (Attempt deletion : changes) {
            // Deleting a version that does not exist any more succeeds as well.
            boolean first = changes.stream()
                    .filter(other -> other != deletion && other.isDeletionOfVersion())
                    .filter(other -> other.site().equals(deletion.site()))
                    .allMatch(deletion::isBefore);
            if (deletion.outcome() != Outcome.DONE || !deletion.isDeletionOfVersion() || !first) {
                continue;
            }
            changes.stream()
                    .filter(lock -> lock.outcome() == Outcome.DONE
                            && lock.site().equals(deletion.site())
                            && lock.isBefore(deletion))
                    .filter(lock -> isLockedBy(LEGAL_HOLD, lock, deletion, changes)
                            || isLockedBy(RETENTION, lock, deletion, changes))
                    .findFirst()
                    .ifPresent(lock -> problems.add(deletion + " has deleted a version that was locked by " + lock));
        }
    }

    private static boolean isLockedBy(String property, Attempt lock, Attempt deletion, Collection<Attempt> changes) {
        String value = lock.value(property);
        if (value.equals(ABSENT) || value.equals(ANY) || value.equals("OFF")) {
            return false;
        }
        if (value.startsWith(COMPLIANCE)) {
            return true;
        }
        boolean bypassed = property.equals(RETENTION) && deletion.mayBypassGovernance();
        return !bypassed
                && changes.stream()
                        .filter(change -> change != lock && change.values().containsKey(property))
                        .allMatch(change -> change.isBefore(lock)
                                || deletion.isBefore(change)
                                || change.value(property).equals(value));
    }

    private void checkOrder(State state, List<String> problems) {
        Map<Target, List<Attempt>> created = new LinkedHashMap<>();
        state.properties()
                .forEach((target, properties) -> byTarget.getOrDefault(target, List.of()).stream()
                        .filter(attempt -> attempt.value(CONTENT).equals(properties.get(CONTENT)))
                        .max(Comparator.comparing(Attempt::began))
                        .ifPresent(attempt -> created.computeIfAbsent(
                                        Target.unknownVersion(target.bucket(), target.key()), _ -> new ArrayList<>())
                                .add(attempt)));
        for (List<Attempt> versions : created.values()) {
            for (int newer = 0; newer < versions.size(); newer++) {
                for (int older = newer + 1; older < versions.size(); older++) {
                    if (versions.get(newer).isBefore(versions.get(older))) {
                        problems.add(state.site() + ": " + versions.get(newer) + " is listed as newer than "
                                + versions.get(older));
                    }
                }
            }
        }
    }
}
