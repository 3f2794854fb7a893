package dev.anvil.metadata.history;

import static dev.anvil.runtime.message.ProtoTimestamps.instant;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.Snapshot;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.history.ChangeRequest.UndoFilter;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Executes random operations, and compares the present and every remembered past state of all buckets with a model, and
 * the usage with a full count. Restores, undos and merges advance in small steps between the other operations.
 * Readers of the change feeds begin at any time, and must arrive at the same states.
 * {@code -Danvil.history.runs=N} sets the number of runs.
 */
@RunsIn({Level.CI, Level.MODELS})
class HistoryModelIT {
    private static final List<String> KEYS = List.of("a", "a/1", "a/2", "a/b/3", "b", "b/1", "c");
    private static final int STEPS = 180;

    /** No key ever has this content. */
    private static final Content CONFLICTING = new Content(-1, 0, "");

    /** Each author with the filters that select it. */
    private static final List<Map.Entry<Author, List<String>>> AUTHORS = List.of(
            Map.entry(new Author("1", "ci", "FIRST"), List.of("ci", "1:ci", "FIRST", "1:ci:FIRST")),
            Map.entry(new Author("1", "ci", "SECOND"), List.of("ci", "1:ci", "SECOND", "1:ci:SECOND")),
            Map.entry(new Author("1", "ci2/run", ""), List.of("ci2", "1:ci2", "ci2/run", "1:ci2/run:")));

    /** @param id that of the write that brought the content */
    private record Content(long id, long size, String tag) {}

    /** @param content null for a delete marker */
    private record Version(boolean isNull, @Nullable Content content, boolean locked) {}

    /** @param began a time before this edit, and not before any earlier one */
    private record ModelEdit(
            Instant began,
            String key,
            @Nullable Author author,
            @Nullable Content before,
            @Nullable Content after) {}

    /**
     * @param wanted the keys that change; empty for those that are deleted
     * @param differed the keys that were not as at the start during some step
     */
    private record RunningChange(
            UUID id,
            Map<String, Content> atStart,
            Map<String, Optional<Content>> wanted,
            Set<String> differed,
            boolean overwrite,
            List<String> conflicts,
            @Nullable ModelBucket mergedBranch,
            Map<String, Content> source) {}

    private static final class ModelBucket {
        final BucketId id;
        final @Nullable ModelBucket base;
        final Map<String, Deque<Version>> versions = new HashMap<>();
        final Map<BucketId, Map<String, Content>> past = new LinkedHashMap<>();
        /** The last object of each key, also if it was deleted. */
        final Map<String, Content> lastObjects = new HashMap<>();

        Versioning versioning = Versioning.OFF;
        /** The states of a branch that were merged, by their times. */
        final Map<Instant, Map<String, Content>> merged = new HashMap<>();

        final Map<String, Content> first;
        Map<String, Content> mergeBase;

        @Nullable
        RunningChange change;

        boolean published;

        final List<ModelEdit> edits = new ArrayList<>();

        /** The ids of the contents of which a noncurrent version was deleted. */
        final Set<Long> deletedVersions = new HashSet<>();

        /** When the edits of undos began. */
        final Set<Instant> undos = new HashSet<>();

        /** Selects exactly the last change that was published. */
        @Nullable
        UndoFilter lastChange;

        final List<Follower> followers = new ArrayList<>();

        ModelBucket(BucketId id, @Nullable ModelBucket base, Map<String, Content> state) {
            this.id = id;
            this.base = base;
            this.first = state;
            this.mergeBase = state;
            state.forEach(this::write);
        }

        Deque<Version> versionsOf(String key) {
            return versions.computeIfAbsent(key, _ -> new ArrayDeque<>());
        }

        void write(String key, @Nullable Content content) {
            if (content != null) {
                lastObjects.put(key, content);
            }
            boolean isNull = versioning != Versioning.ENABLED;
            versionsOf(key).removeIf(version -> isNull && version.isNull());
            if (content != null || versioning != Versioning.OFF) {
                versionsOf(key).push(new Version(isNull, content, false));
            }
        }

        void noteEdits(Instant began, @Nullable Author author, Map<String, Content> before) {
            Map<String, Content> after = state();
            KEYS.stream().filter(key -> differ(before, after, key)).forEach(key -> {
                edits.add(new ModelEdit(began, key, author, before.get(key), after.get(key)));
                if (change != null && !published) {
                    change.differed().add(key);
                }
            });
        }

        Map<String, Content> state() {
            Map<String, Content> state = new TreeMap<>();
            versions.forEach((key, all) -> {
                if (all.peek() instanceof Version(boolean _, Content content, boolean _) && content != null) {
                    state.put(key, content);
                }
            });
            return state;
        }
    }

    private final HistoryFixture history = new HistoryFixture();
    private final RegionalCatalogue catalogue = history.catalogue;
    private final List<ModelBucket> buckets = new ArrayList<>();
    private Random random = new Random(0);
    private long counter;

    @SeededTest
    void everyStateIsThatOfTheModel(long first) {
        try (history) {
            Seed.simulate(first, Integer.getInteger("anvil.history.runs", 4), this::run);
        }
    }

    private void run(long seed) {
        random = new Random(seed);
        ModelBucket root = new ModelBucket(history.bucket(Versioning.OFF), null, Map.of());
        buckets.add(root);
        for (int step = 0; step < STEPS; step++) {
            ModelBucket bucket = any(buckets);
            // Every second run has versioning for most of the time.
            if (seed % 2 == 0 && step % 30 == 10 && root.change == null) {
                root.versioning = random.nextInt(4) == 0 ? Versioning.SUSPENDED : Versioning.ENABLED;
                catalogue.buckets.setVersioning(root.id, root.versioning);
            }
            act(bucket);
            if (step % 10 == 0) {
                Invariants.hold(catalogue);
                Invariants.holdsAreExact(catalogue.jdbc);
            }
            compare(bucket.id, bucket.state());
            compareUndeletion(bucket);
            follow(bucket);
            ModelBucket other = any(buckets);
            Map.Entry<BucketId, Map<String, Content>> state = anyState(other);
            compare(state.getKey(), state.getValue());
        }
        Invariants.hold(catalogue);
        deleteEverything();
    }

    private void act(ModelBucket bucket) {
        switch (random.nextInt(31)) {
            case 0 -> bucket.past.put(history.snapshot(bucket.id, "s" + ++counter), bucket.state());
            case 1, 2 -> bucket.past.put(history.now(bucket.id), bucket.state());
            case 3 -> expire(bucket);
            case 4 -> {
                if (buckets.size() < 4) {
                    Map.Entry<BucketId, Map<String, Content>> state = anyState(bucket);
                    buckets.add(new ModelBucket(history.branch(state.getKey()), bucket, state.getValue()));
                }
            }
            case 5, 6 -> startRestore(bucket);
            case 7, 8 -> startMerge(bucket);
            case 9, 10, 11 -> startUndo(bucket);
            case 12, 13, 14, 15, 16, 17 ->
                buckets.forEach(each -> IntStream.range(0, random.nextInt(5)).forEach(_ -> advance(each)));
            default -> edit(bucket);
        }
    }

    private void edit(ModelBucket bucket) {
        String key = any(KEYS);
        Author author = random.nextInt(10) == 0 ? null : any(AUTHORS).getKey();
        Instant began = instant(history.histories.describe(bucket.id).getNow());
        Map<String, Content> before = bucket.state();
        switch (random.nextInt(13)) {
            case 0, 1, 2, 3 -> {
                history.put(bucket.id, key, ++counter, author);
                bucket.write(key, new Content(counter, counter, ""));
            }
            case 4 -> {
                history.putMultipart(bucket.id, key, ++counter, author);
                bucket.write(key, new Content(counter, counter, ""));
            }
            case 5 -> copy(bucket, key, author);
            case 6, 7 -> {
                history.delete(bucket.id, key, null, author);
                bucket.write(key, null);
            }
            case 8 -> {
                if (bucket.versionsOf(key).peek() instanceof Version current && !current.locked()) {
                    bucket.versionsOf(key).pop();
                    history.delete(
                            bucket.id, key, catalogue.find(bucket.id, key).version(), author);
                }
            }
            case 9 -> {
                Content content = bucket.state().get(key);
                if (content != null) {
                    history.tag(bucket.id, key, "v" + ++counter, author);
                    Version former = bucket.versionsOf(key).pop();
                    bucket.versionsOf(key)
                            .push(new Version(
                                    former.isNull(),
                                    new Content(content.id(), content.size(), "v" + counter),
                                    former.locked()));
                }
            }
            case 10 -> lock(bucket, key, author);
            default -> deleteOldestVersion(bucket, key, author);
        }
        bucket.noteEdits(began, author, before);
    }

    private void lock(ModelBucket bucket, String key, @Nullable Author author) {
        if (bucket.versionsOf(key).peek() instanceof Version current
                && !current.isNull()
                && current.content() != null) {
            catalogue.updates.putLock(
                    bucket.id, new ObjectKey(key), null, new ObjectLockChange.LegalHoldChange(true), author);
            bucket.versionsOf(key).pop();
            bucket.versionsOf(key).push(new Version(false, current.content(), true));
        }
    }

    private void deleteOldestVersion(ModelBucket bucket, String key, @Nullable Author author) {
        if (bucket.change == null
                && bucket.versionsOf(key).size() > 1
                && !bucket.versionsOf(key).getLast().locked()) {
            catalogue.database.call("""
                    select delete_objects(array[jsonb_populate_record(
                        null::deletion, to_jsonb(o) || jsonb_build_object('author', ?::text))], '30s')
                    from (select * from object_version where bucket_id = ? and key = ? order by ordinal limit 1) as o""", Author.idOf(author), bucket.id.value(), key);
            Optional.ofNullable(bucket.versionsOf(key).removeLast().content())
                    .ifPresent(content -> bucket.deletedVersions.add(content.id()));
        }
    }

    private void copy(ModelBucket bucket, String key, @Nullable Author author) {
        Map.Entry<BucketId, Map<String, Content>> source = anyState(any(buckets));
        String from = any(KEYS);
        Content content = source.getValue().get(from);
        if (content != null) {
            catalogue.commits.copy(RegionalCatalogue.copyBy(author, source.getKey(), from, bucket.id, key));
            bucket.write(key, new Content(++counter, content.size(), content.tag()));
        }
    }

    /** Deletes a snapshot or the whole history. The times that the catalogue still offers must keep their state. */
    private void expire(ModelBucket bucket) {
        BucketId state = anyState(bucket).getKey();
        if (state.at() instanceof PointInTime.SnapshotName name) {
            history.snapshots.delete(bucket.id, name);
            bucket.past.remove(state);
        } else {
            int[] steps = {1 + random.nextInt(5)};
            catalogue.expiry.dropWhile(bucket.id, () -> steps[0]-- > 0);
        }
        catalogue.expireHistory();
        catalogue.usage.aggregate();
        Instant earliest = instant(history.histories.describe(bucket.id).getEarliest());
        bucket.past
                .keySet()
                .removeIf(past -> past.at() instanceof PointInTime.Time time
                        && time.value().isBefore(earliest));
    }

    private void startRestore(ModelBucket bucket) {
        Map.Entry<BucketId, Map<String, Content>> source = anyState(bucket);
        String prefix = any(List.of("", "", "a", "a/", "b"));
        boolean singleKey = !prefix.isEmpty() && random.nextInt(4) == 0;
        Predicate<String> selected = key -> singleKey ? key.equals(prefix) : key.startsWith(prefix);
        ChangeRequest request = ChangeRequest.restore(bucket.id, source.getKey(), prefix, singleKey);
        start(bucket, request, selected, bucket.state(), source.getValue(), null);
    }

    private void startUndo(ModelBucket bucket) {
        Instant earliest = instant(history.histories.describe(bucket.id).getEarliest());
        UndoFilter filter = anyFilter(bucket, earliest);
        Instant since =
                filter.since() instanceof PointInTime.Time(Instant time) && time.isAfter(earliest) ? time : earliest;
        Map<String, Content> beforeRuns = new HashMap<>();
        Map<String, Content> afterRuns = new HashMap<>();
        for (String key : KEYS) {
            List<ModelEdit> edits = bucket.edits.reversed().stream()
                    .filter(edit -> edit.key().equals(key) && !edit.began().isBefore(since))
                    .toList();
            List<ModelEdit> later =
                    edits.stream().takeWhile(edit -> !selects(filter, edit)).toList();
            if (later.size() == edits.size()) {
                continue;
            }
            Content before = beforeRun(filter, edits.subList(later.size(), edits.size()));
            Content after = edits.get(later.size()).after();
            Content present = bucket.state().get(key);
            if (before != null && !sameContent(before, after) && sameContent(after, present)) {
                after = present;
            } else if (before != null
                    && after == null
                    && later.stream().anyMatch(edit -> edit.after() == null && !bucket.undos.contains(edit.began()))) {
                after = CONFLICTING;
            }
            if (before != null && conflictsWithDeletedVersion(bucket, filter, key, before)) {
                after = CONFLICTING;
            }
            Optional.ofNullable(before).ifPresent(content -> beforeRuns.put(key, content));
            Optional.ofNullable(after).ifPresent(content -> afterRuns.put(key, content));
        }
        String prefix = any(List.of("", "", "a/"));
        ChangeRequest request = ChangeRequest.undo(bucket.id, filter, prefix, false);
        start(bucket, request, key -> key.startsWith(prefix), afterRuns, beforeRuns, null);
    }

    /** The model does not tell versions with the same content apart, so {@link UndoIT} checks which ones conflict. */
    private boolean conflictsWithDeletedVersion(ModelBucket bucket, UndoFilter filter, String key, Content wanted) {
        return bucket.change == null
                && bucket.deletedVersions.contains(wanted.id())
                && history
                        .changes
                        .preview(ChangeRequest.undo(bucket.id, filter, key, true), "")
                        .getDifferencesList()
                        .stream()
                        .anyMatch(Difference::getConflict);
    }

    /** Tags of others interrupt a run only if the author has replaced no content before them. */
    private static @Nullable Content beforeRun(UndoFilter filter, List<ModelEdit> newestFirst) {
        Content before = null;
        boolean interrupted = false;
        for (ModelEdit edit : newestFirst) {
            boolean tagging = sameContent(edit.before(), edit.after());
            if (!selects(filter, edit)) {
                if (!tagging) {
                    break;
                }
                interrupted = true;
            } else if (!interrupted || (!tagging && edit.before() != null)) {
                interrupted = false;
                before = edit.before();
            }
        }
        return before;
    }

    private static boolean sameContent(@Nullable Content first, @Nullable Content second) {
        return first != null && second != null && first.id() == second.id();
    }

    private UndoFilter anyFilter(ModelBucket bucket, Instant earliest) {
        UndoFilter last = bucket.lastChange;
        if (random.nextInt(3) == 0
                && last != null
                && last.until() instanceof PointInTime.Time(Instant end)
                && !end.isBefore(earliest)) {
            return last;
        }
        return new UndoFilter(
                random.nextInt(8) == 0 ? null : any(any(AUTHORS).getValue()),
                bucket.edits.isEmpty() || random.nextBoolean()
                        ? null
                        : new PointInTime.Time(any(bucket.edits).began()),
                null);
    }

    private static boolean selects(UndoFilter filter, ModelEdit edit) {
        if (filter.until() instanceof PointInTime.Time(Instant end)
                && !edit.began().isBefore(end)) {
            return false;
        }
        return filter.by() == null
                || AUTHORS.stream()
                        .anyMatch(known -> known.getKey().equals(edit.author())
                                && known.getValue().contains(filter.by()));
    }

    private void startMerge(ModelBucket branch) {
        ModelBucket target = branch.base;
        if (target != null) {
            ChangeRequest request = ChangeRequest.merge(target.id, branch.id, random.nextBoolean());
            start(target, request, _ -> true, branch.mergeBase, branch.state(), branch);
        }
    }

    private void start(
            ModelBucket target,
            ChangeRequest request,
            Predicate<String> selected,
            Map<String, Content> base,
            Map<String, Content> source,
            @Nullable ModelBucket branch) {
        Map<String, Content> present = target.state();
        Map<String, Optional<Content>> wanted = new TreeMap<>();
        KEYS.stream()
                .filter(key -> selected.test(key) && differ(source, base, key) && differ(source, present, key))
                .forEach(key -> wanted.put(key, Optional.ofNullable(source.get(key))));
        List<String> conflicts = wanted.keySet().stream()
                .filter(key -> !request.overwrite() && differ(present, base, key))
                .toList();
        List<Difference> preview = history.changes.preview(request, "").getDifferencesList();
        assertThat(preview).map(Difference::getKey).containsExactlyElementsOf(wanted.keySet());
        assertThat(preview).filteredOn(Difference::getConflict).hasSameSizeAs(conflicts);
        if (target.change == null) {
            conflicts.forEach(wanted::remove);
            UUID id = history.changes.start(request.by(any(AUTHORS).getKey()), null);
            target.change = new RunningChange(
                    id, present, wanted, new HashSet<>(), request.overwrite(), conflicts, branch, source);
            target.published = false;
        }
    }

    private void advance(ModelBucket bucket) {
        RunningChange change = bucket.change;
        if (change == null) {
            return;
        }
        Map<String, Content> before = bucket.state();
        List<String> written = change.wanted().keySet().stream()
                .filter(key -> differ(before, change.atStart(), key))
                .toList();
        // A step has no time or plenty, and no pause follows it, so that the seed alone decides how far it gets.
        history.changes.advance(change.id(), 1 + random.nextInt(4), Duration.ofHours(random.nextInt(2)));
        catalogue.database.update("update bucket_change set paused_until = null where change_id = ?", change.id());
        BucketChange actual = history.state(bucket.id, change.id());
        if (!bucket.published) {
            change.differed().addAll(written);
        }
        if (actual.getState() == BucketChange.State.CONFLICT) {
            assertThat(actual.getKind()).isEqualTo(BucketChange.Kind.MERGE);
            assertThat(!change.conflicts().isEmpty() || !change.differed().isEmpty())
                    .as("a reason for the conflict")
                    .isTrue();
        } else if (!actual.getPublishedAt().isEmpty() && !bucket.published) {
            if (actual.getKind() == BucketChange.Kind.UNDO) {
                assertThat(actual.getConflictsList())
                        .containsAll(change.conflicts())
                        .containsAll(written)
                        .hasSize((int) actual.getSkipped())
                        .allMatch(key -> change.conflicts().contains(key)
                                || change.differed().contains(key));
            } else {
                assertThat(change.conflicts()).as("the conflicts at the start").isEmpty();
                assertThat(change.overwrite() || written.isEmpty())
                        .as("no conflict with %s", written)
                        .isTrue();
            }
            change.wanted().forEach((key, content) -> {
                // A key that was changed and changed back may count as written or not.
                boolean kept = written.contains(key)
                        || (change.differed().contains(key)
                                && shown(bucket.id, key).equals(shown(before.get(key))));
                if (!kept || (change.overwrite() && change.mergedBranch() != null)) {
                    bucket.write(key, content.orElse(null));
                }
            });
            bucket.published = true;
            PointInTime.Time undoAt = (PointInTime.Time) PointInTime.parse(actual.getUndoAt());
            bucket.past.put(bucket.id.at(undoAt), before);
            bucket.noteEdits(undoAt.value(), Author.parse(actual.getAuthor().getId()), before);
            if (actual.getKind() == BucketChange.Kind.UNDO) {
                bucket.undos.add(undoAt.value());
            }
            bucket.lastChange = new UndoFilter(
                    Author.idOf(Author.parse(actual.getAuthor().getId())),
                    undoAt,
                    PointInTime.parse(actual.getPublishedAt()));
            ModelBucket branch = change.mergedBranch();
            if (branch != null) {
                branch.mergeBase = change.source();
                branch.merged.put(lastMerged(branch).orElseThrow(), change.source());
            } else {
                buckets.stream().filter(other -> other.base == bucket).forEach(this::rewindMerges);
            }
        }
        if (!ChangeExecutor.isRunning(actual)) {
            bucket.change = null;
        }
    }

    /** A restore can undo merges. {@link HistorySequencesIT} checks which one it returns to. */
    private void rewindMerges(ModelBucket branch) {
        branch.mergeBase = lastMerged(branch)
                .map(time -> Objects.requireNonNull(branch.merged.get(time)))
                .orElse(branch.first);
    }

    private Optional<Instant> lastMerged(ModelBucket branch) {
        return catalogue
                .jdbc
                .sql("select merged_at from bucket where bucket_id = ? and merged_at is not null")
                .param(branch.id.value())
                .query((row, _) -> SqlValues.instant(row, "merged_at"))
                .optional();
    }

    /** Whatever has expired, an undeletion offers no other object than the one that was deleted. */
    private void compareUndeletion(ModelBucket bucket) {
        if (bucket.versioning == Versioning.OFF && bucket.change == null) {
            assertThat(history.changes
                            .preview(ChangeRequest.undelete(bucket.id, null, "", false), "")
                            .getDifferencesList())
                    .allSatisfy(offered -> assertThat(bucket.lastObjects.get(offered.getKey()))
                            .returns(offered.getSize(), Content::size));
        }
    }

    /** The events of a change that is visible are complete when it has been applied. */
    private void follow(ModelBucket bucket) {
        if (random.nextInt(8) == 0) {
            bucket.followers.add(newFollower(bucket));
        }
        if (bucket.followers.isEmpty() || random.nextInt(3) == 0) {
            return;
        }
        Follower follower = any(bucket.followers);
        follower.read(1 + random.nextInt(3));
        if (bucket.change == null || !bucket.published) {
            Map<String, Long> sizes = new TreeMap<>();
            bucket.state().forEach((key, content) -> sizes.put(key, content.size()));
            assertThat(follower.currentSizes()).as("a reader of the feed").isEqualTo(sizes);
        }
    }

    private Follower newFollower(ModelBucket bucket) {
        for (Snapshot snapshot : history.snapshots.list(bucket.id)) {
            if (!snapshot.getCursor().isEmpty() && random.nextBoolean()) {
                return new Follower(
                        history,
                        bucket.id.at(new PointInTime.SnapshotName(snapshot.getName())),
                        FeedCursor.parse(snapshot.getCursor()));
            }
        }
        return Follower.of(history, bucket.id);
    }

    /** The model does not know which objects of the branches a purge deletes, but their readers must. */
    private void followPurge() {
        ModelBucket root = buckets.getFirst();
        String key = any(KEYS);
        if (root.versionsOf(key).stream().anyMatch(Version::locked)) {
            assertThatThrownBy(() -> history.histories.purge(root.id, new ObjectKey(key), null))
                    .hasMessageContaining("legal hold");
        } else {
            history.histories.purge(root.id, new ObjectKey(key), null);
        }
        for (ModelBucket bucket : buckets) {
            assertThat(bucket.followers)
                    .allSatisfy(follower -> assertThat(follower.currentSizes()).isEqualTo(history.sizes(bucket.id)));
        }
    }

    private void compare(BucketId bucket, Map<String, Content> state) {
        String prefix = any(List.of("", "", "a", "a/"));
        String delimiter = any(List.of("", "/"));
        Map<String, Long> expected = new TreeMap<>();
        state.forEach((key, content) -> {
            if (key.startsWith(prefix)) {
                int at = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
                expected.put(at < 0 ? key : key.substring(0, at + 1), at < 0 ? content.size() : -1);
            }
        });
        assertThat(history.list(bucket, prefix, delimiter, 1 + random.nextInt(6)))
                .as("%s", bucket)
                .isEqualTo(expected);
        for (String key : KEYS) {
            assertThat(shown(bucket, key)).as("%s in %s", key, bucket).isEqualTo(shown(state.get(key)));
        }
    }

    /** The size is that of the blobs, so that they are compared as well. */
    private String shown(BucketId bucket, String key) {
        return history.find(bucket, key)
                .map(object -> object.parts().stream()
                                .mapToLong(part -> part.blob().length())
                                .sum()
                        + object.attributes().tags().stream().map(Tag::value).collect(Collectors.joining()))
                .orElse("none");
    }

    private static String shown(@Nullable Content content) {
        return content == null ? "none" : content.size() + content.tag();
    }

    /** No blob may remain when all buckets are empty and their history has expired. */
    private void deleteEverything() {
        for (ModelBucket bucket : buckets) {
            while (bucket.change != null) {
                advance(bucket);
            }
        }
        for (ModelBucket bucket : buckets) {
            compare(bucket.id, bucket.state());
            bucket.past.forEach(this::compare);
        }
        followPurge();
        for (ModelBucket bucket : buckets.reversed()) {
            history.snapshots
                    .list(bucket.id)
                    .forEach(snapshot ->
                            history.snapshots.delete(bucket.id, new PointInTime.SnapshotName(snapshot.getName())));
            if (bucket.base != null) {
                history.discard(bucket.id);
            } else {
                assertThat(history.count("select count(*) from object_version where legal_hold"))
                        .as("locked versions")
                        .isEqualTo(bucket.versions.values().stream()
                                .flatMap(Deque::stream)
                                .filter(Version::locked)
                                .count());
                catalogue.database.update("update object_version set legal_hold = null where legal_hold");
                KEYS.forEach(key -> history.histories.purge(bucket.id, new ObjectKey(key), null));
            }
            catalogue.expireHistory();
        }
        buckets.clear();
        assertThat(history.count("select count(*) from blob where state = 1")).isZero();
    }

    /** Returns the present or a remembered past. */
    private Map.Entry<BucketId, Map<String, Content>> anyState(ModelBucket bucket) {
        List<Map.Entry<BucketId, Map<String, Content>>> states = new ArrayList<>(bucket.past.entrySet());
        states.add(Map.entry(bucket.id, bucket.state()));
        return any(states);
    }

    private static boolean differ(Map<String, Content> first, Map<String, Content> second, String key) {
        return !Objects.equals(first.get(key), second.get(key));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
