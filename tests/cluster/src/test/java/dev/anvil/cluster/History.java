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
import java.util.stream.Stream;

/**
 * All changes that clients requested, and the states that are possible afterwards.
 *
 * <p>Each property of a version or bucket is a register. Its last value comes from a request that had not ended before
 * another successful one began. Sites that replicate to each other share the properties of versions, except access
 * control lists and deletions of single versions. These may only prevent that another site receives the version or its
 * changes.
 *
 * <p>Archives, merges, restores and undeletions do not return the ids of their versions, so these are found by their
 * content. A purge is a deletion of each version of its key.
 */
final class History {
    private static final String COMPLIANCE = "COMPLIANCE";
    private static final Set<String> LOCAL = Set.of(Attempt.ACL);
    private static final int RECENT = 5;

    private final LongSupplier clock;
    private final List<Attempt> attempts = new ArrayList<>();
    private final Map<Target, List<Attempt>> byTarget = new LinkedHashMap<>();

    /**
     * The properties of the versions, buckets and snapshots of a site. The versions of a key begin with the latest one.
     * The properties of a snapshot include the content of each key.
     */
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
                .filter(attempt ->
                        attempt.isCreationOfVersion() && attempt.target().isKnown())
                .limit(RECENT)
                .toList();
        return created.isEmpty() ? Optional.empty() : Optional.of(created.get(random.nextInt(created.size())));
    }

    /** Returns the name of one of the latest snapshots of a bucket. */
    synchronized Optional<String> recentSnapshot(String site, String bucket, Random random) {
        List<String> names = attempts.reversed().stream()
                .filter(attempt ->
                        attempt.outcome() == Outcome.DONE && attempt.site().equals(site))
                .map(Attempt::target)
                .filter(target -> target.isSnapshot() && target.bucket().equals(bucket))
                .map(Target::version)
                .limit(RECENT)
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(names.get(random.nextInt(names.size())));
    }

    /** Changes of objects and snapshots in this time may be lost, because an earlier state was restored. */
    synchronized void forget(long from, long to) {
        attempts.stream()
                .filter(attempt -> attempt.ended() > from
                        && attempt.began() < to
                        && !attempt.target().isBucket())
                .forEach(Attempt::forget);
    }

    synchronized int size() {
        return attempts.size();
    }

    /** Returns what contradicts the acknowledged changes. */
    synchronized List<String> contradictions(List<State> states) {
        List<String> problems = new ArrayList<>();
        findAmbiguousCreations();
        states.forEach(this::resolveUnknownVersions);
        // A version that was created and is not listed must have been replaced as the null version, or purged.
        withUnknownVersion()
                .filter(attempt -> attempt.outcome() == Outcome.DONE)
                .forEach(attempt -> attempt.concerns(NULL_VERSION));
        byTarget.clear();
        attempts.stream()
                .filter(attempt -> attempt.outcome() != Outcome.REFUSED && !attempt.isPurge())
                .forEach(attempt -> byTarget.computeIfAbsent(attempt.target(), _ -> new ArrayList<>())
                        .add(attempt));
        attempts.stream()
                .filter(attempt -> attempt.outcome() != Outcome.REFUSED && attempt.isPurge())
                .forEach(this::addDeletions);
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
        states.forEach(state -> checkSnapshots(state, problems));
        return problems;
    }

    private Stream<Attempt> withUnknownVersion() {
        return attempts.stream()
                .filter(attempt -> attempt.outcome() != Outcome.REFUSED
                        && attempt.isCreationOfVersion()
                        && !attempt.target().isKnown());
    }

    private void findAmbiguousCreations() {
        List<Attempt> creations = withUnknownVersion().toList();
        Map<Attempt, Long> firstOfOthers = new LinkedHashMap<>();
        for (Attempt one : creations) {
            creations.stream()
                    .filter(other -> other != one
                            && other.target().equals(one.target())
                            && isValue(other, CONTENT, one.value(CONTENT)))
                    .mapToLong(Attempt::began)
                    .min()
                    .ifPresent(began -> firstOfOthers.put(one, began));
        }
        firstOfOthers.forEach(Attempt::makeAmbiguous);
    }

    /** Finds the versions whose ids are in no answer. The oldest one belongs to the earliest possible request. */
    private void resolveUnknownVersions(State state) {
        for (Target target : List.copyOf(state.properties().keySet()).reversed()) {
            String content =
                    Objects.requireNonNull(state.properties().get(target)).getOrDefault(CONTENT, ABSENT);
            if (attempts.stream()
                    .noneMatch(attempt -> attempt.target().equals(target)
                            && attempt.value(CONTENT).equals(content))) {
                withUnknownVersion()
                        .filter(attempt ->
                                attempt.target().withVersion(target.version()).equals(target))
                        .filter(attempt -> isValue(attempt, CONTENT, content))
                        .min(Comparator.comparing(
                                attempt -> attempt.value(CONTENT).equals(ANY)))
                        .ifPresent(attempt -> attempt.with(CONTENT, content).find(target.version()));
            }
        }
    }

    /** A purge certainly deletes what its site had stored before, and possibly what arrived until its end. */
    private void addDeletions(Attempt purge) {
        byTarget.forEach((version, changes) -> {
            if (!version.isKnown()
                    || !purge.target().withVersion(version.version()).equals(version)) {
                return;
            }
            List<Attempt> creations =
                    changes.stream().filter(Attempt::isCreationOfVersion).toList();
            if (creations.stream().anyMatch(creation -> !purge.isBefore(creation))) {
                boolean stored = creations.stream()
                        .anyMatch(creation -> creation.site().equals(purge.site()) && creation.isBefore(purge));
                changes.add(purge.deletionOf(version, stored));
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
        names.remove(Attempt.PURGE);
        if (found.containsKey(CONTENT)) {
            names.add(CONTENT);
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
        if (changes.stream().anyMatch(change -> change.site().equals(site) && change.isCreationOfVersion())) {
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
                || (name.equals(CONTENT)
                        && value.equals(ABSENT)
                        && written.equals(DELETE_MARKER)
                        && !write.target().isKnown());
    }

    private void checkAgreement(Target target, List<State> states, List<String> problems) {
        if (target.key().isEmpty()) {
            return;
        }
        // A bucket may have a default for versions without retention, also for replicas.
        boolean retained =
                byTarget.getOrDefault(target, List.of()).stream().anyMatch(change -> hasSetRetention(change, states));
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

    /** A request without an answer has certainly taken effect only if a site shows its retention. */
    private static boolean hasSetRetention(Attempt change, List<State> states) {
        String value = change.values().getOrDefault(RETENTION, ANY);
        if (value.equals(ANY)) {
            return false;
        }
        return change.outcome() == Outcome.DONE
                || (!value.equals(ABSENT)
                        && states.stream()
                                .map(state -> state.properties().getOrDefault(change.target(), Map.of()))
                                .anyMatch(properties -> value.equals(properties.get(RETENTION))));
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
        // For each version of a key, the requests that may have created it.
        Map<Target, List<List<Attempt>>> created = new LinkedHashMap<>();
        state.properties().forEach((target, properties) -> {
            List<Attempt> creations = changesOf(target, state.site()).stream()
                    .filter(attempt -> attempt.isCreationOfVersion()
                            && isValue(attempt, CONTENT, properties.getOrDefault(CONTENT, ABSENT)))
                    .toList();
            if (!creations.isEmpty()) {
                created.computeIfAbsent(Target.unknownVersion(target.bucket(), target.key()), _ -> new ArrayList<>())
                        .add(creations);
            }
        });
        for (List<List<Attempt>> versions : created.values()) {
            for (int newer = 0; newer < versions.size(); newer++) {
                for (int older = newer + 1; older < versions.size(); older++) {
                    List<Attempt> ofOlder = versions.get(older);
                    if (versions.get(newer).stream()
                            .allMatch(attempt -> ofOlder.stream().allMatch(attempt::isBefore))) {
                        problems.add(state.site() + ": " + versions.get(newer) + " is listed as newer than "
                                + versions.get(older));
                    }
                }
            }
        }
    }

    private void checkSnapshots(State state, List<String> problems) {
        state.properties().forEach((target, properties) -> {
            if (!target.isSnapshot()) {
                return;
            }
            for (Attempt snapshot : changesOf(target, state.site())) {
                properties.forEach((key, content) -> {
                    if (!key.equals(CONTENT) && !isPossibleIn(snapshot, key, content)) {
                        problems.add("%s shows '%s' for the key %.20s after %s"
                                .formatted(snapshot, content, key, changesOfContent(target.bucket(), key)));
                    }
                });
            }
        });
    }

    private List<Attempt> changesOfContent(String bucket, String key) {
        return byTarget.values().stream()
                .flatMap(List::stream)
                .filter(change -> change.target().bucket().equals(bucket)
                        && change.target().key().equals(key))
                .filter(change -> change.values().containsKey(CONTENT))
                .toList();
    }

    /** A snapshot shows nothing from a later time, and nothing older than a version that certainly existed then. */
    private boolean isPossibleIn(Attempt snapshot, String key, String content) {
        List<Attempt> changes = changesOfContent(snapshot.target().bucket(), key).stream()
                .filter(change -> change.isPurge() || !snapshot.isBefore(change))
                .toList();
        List<Attempt> existing = changes.stream()
                .filter(write -> write.isCreationOfVersion() && write.site().equals(snapshot.site()))
                .filter(write -> write.outcome() == Outcome.DONE && write.isBefore(snapshot))
                .filter(write -> changes.stream()
                        .noneMatch(deletion -> deletion.isDeletionOfVersion()
                                && deletion.target().equals(write.target())
                                && !deletion.isBefore(write)))
                .toList();
        String written = content.equals(ABSENT) ? DELETE_MARKER : content;
        return (content.equals(ABSENT) && existing.isEmpty())
                || changes.stream()
                        .filter(write -> isValue(write, CONTENT, written))
                        .anyMatch(write -> existing.stream().noneMatch(write::isBefore));
    }
}
