package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.Burst;
import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.Edit;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.listing.ObjectScanner;
import dev.anvil.metadata.v1.SearchRequest;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.VersionId;
import dev.anvil.testkit.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Examples of undos, and the authors that the catalogue reports. {@link HistoryModelIT} has the interleavings. */
class UndoIT {
    private static final HistoryFixture HISTORY = new HistoryFixture();
    private static final RegionalCatalogue CATALOGUE = HISTORY.catalogue;
    private static final Author JOB = new Author("1", "job", "JOBKEY");
    private static final Author ALICE = new Author("1", "alice", "ALICEKEY");
    private static final Author UPLOADER = new Author("1", "uploader", "UPLOADERKEY");
    private static final List<ChangeRequest.Restriction> OF_A_WRITER =
            List.of(ChangeRequest.Restriction.NO_SILENT_REMOVALS);

    @AfterAll
    static void close() {
        HISTORY.close();
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void anUndoKeepsTheWorkOfOthersAndCanBeUndone(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        List.of("deleted", "replaced", "conflict", "between").forEach(key -> HISTORY.put(bucket, key, 1, ALICE));
        HISTORY.delete(bucket, "deleted", null, JOB);
        List.of("added", "replaced", "replaced", "conflict", "between")
                .forEach(key -> HISTORY.put(bucket, key, 2, JOB));
        List.of("conflict", "between", "other").forEach(key -> HISTORY.put(bucket, key, 3, ALICE));
        HISTORY.put(bucket, "between", 4, JOB);
        Map<String, Long> damaged = HISTORY.sizes(bucket);

        assertThat(HISTORY.changes.preview(undo(bucket, "job", null), "").getDifferencesList())
                .filteredOn(Difference::getConflict)
                .extracting(
                        Difference::getKey,
                        difference -> Author.parse(difference.getAuthor().getId()))
                .containsExactly(tuple("conflict", ALICE));
        BucketChange change = HISTORY.run(undo(bucket, "job", null));

        assertThat(HISTORY.sizes(bucket))
                .isEqualTo(Map.of("deleted", 1L, "replaced", 1L, "conflict", 3L, "between", 3L, "other", 3L));
        assertThat(change.getConflictsList()).containsExactly("conflict");
        assertThat(HISTORY.changes.preview(undo(bucket, "job", null), "").getDifferencesList())
                .hasSize(1);

        HISTORY.run(undo(bucket, "alice", PointInTime.parse(change.getUndoAt())));
        assertThat(HISTORY.sizes(bucket)).isEqualTo(damaged);
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void editsAndBurstsNameTheirAuthors(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        HISTORY.put(bucket, "k", 1, JOB);
        HISTORY.putMultipart(bucket, "k", 2, ALICE);
        CATALOGUE.usage.aggregate();
        HISTORY.tag(bucket, "k", "v", JOB);
        HISTORY.delete(bucket, "k", null, JOB);

        assertThat(HISTORY.histories.edits(bucket, new ObjectKey("k")))
                .extracting(Edit::getKind, edit -> Author.parse(edit.getAuthor().getId()))
                .containsExactly(
                        tuple(Edit.Kind.DELETED, JOB),
                        tuple(Edit.Kind.UPDATED, JOB),
                        tuple(Edit.Kind.WRITTEN, ALICE),
                        tuple(Edit.Kind.WRITTEN, JOB));
        assertThat(HISTORY.changes
                        .preview(ChangeRequest.undelete(bucket, null, "", false), "")
                        .getDifferencesList())
                .extracting(difference -> Author.parse(difference.getAuthor().getId()))
                .containsExactly(JOB);
        assertThat(HISTORY.histories.bursts(bucket))
                .extracting(burst -> Author.parse(burst.getAuthor().getId()), Burst::getWritten, Burst::getDeleted)
                .containsExactly(tuple(JOB, 2L, 1L), tuple(ALICE, 1L, 0L));
    }

    @Test
    void anUndoDoesNotBringBackAVersionThatAnotherUserHasDeleted() {
        BucketId bucket = HISTORY.bucket(Versioning.ENABLED);
        for (Author remover : List.of(ALICE, JOB, Author.LIFECYCLE)) {
            String key = remover.name();
            HISTORY.put(bucket, key, 1, UPLOADER);
            var original = CATALOGUE.find(bucket, key).version();
            HISTORY.put(bucket, key, 2, JOB);
            HISTORY.delete(bucket, key, original, remover);
        }
        HISTORY.put(bucket, "older", 3, UPLOADER);
        var older = CATALOGUE.find(bucket, "older").version();
        HISTORY.put(bucket, "older", 1, UPLOADER);
        HISTORY.delete(bucket, "older", null, JOB);
        HISTORY.delete(bucket, "older", older, ALICE);

        assertThat(HISTORY.run(undo(bucket, "job", null)).getConflictsList()).containsExactly("alice");
        assertThat(HISTORY.sizes(bucket)).isEqualTo(Map.of("alice", 2L, "job", 1L, "lifecycle", 1L, "older", 1L));
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void theRemovalsOfABurstCanBeUndoneWithoutTheUploadsBeforeThem(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        List.of("deleted", "kept", "replaced").forEach(key -> HISTORY.put(bucket, key, 1, JOB));
        assertThat(HISTORY.histories.bursts(bucket).getFirst().getRemovalsSince())
                .isEmpty();
        HISTORY.put(bucket, "replaced", 2, JOB);
        HISTORY.delete(bucket, "deleted", null, JOB);

        String since = HISTORY.histories.bursts(bucket).getFirst().getRemovalsSince();
        CATALOGUE.usage.aggregate();

        assertThat(HISTORY.histories.bursts(bucket))
                .extracting(Burst::getRemovalsSince)
                .containsExactly(since);
        HISTORY.run(undo(bucket, JOB.id(), PointInTime.parse(since)));
        assertThat(HISTORY.sizes(bucket)).isEqualTo(Map.of("deleted", 1L, "kept", 1L, "replaced", 1L));
    }

    @Test
    void aPauseEndsABurstAndAMinuteHasALimitedNumberOfAuthors() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        CATALOGUE.database.call("""
                select note_edits(?, '1:job:', now() + seconds * interval '1 second', p_written => 1)
                from unnest('{100, 150, 200, 300}'::integer[]) as seconds""", bucket.value());
        assertThat(HISTORY.histories.bursts(bucket))
                .extracting(Burst::getWritten)
                .containsExactly(1L, 3L);

        CATALOGUE.database.call(
                "select note_edits(?, '1:role/' || n || ':', now(), p_written => 1) from generate_series(1, 150) n",
                bucket.value());
        CATALOGUE.usage.aggregate();
        assertThat(HISTORY.histories.bursts(bucket))
                .filteredOn(burst -> !burst.hasAuthor())
                .extracting(Burst::getWritten)
                .containsExactly(50L);
    }

    @Test
    void aMassDeletionInBatchesWithOtherAuthorsIsUndoneAlone() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, 150).forEach(i -> HISTORY.put(bucket, "k" + i, 1, UPLOADER));
        CATALOGUE.deletions.deleteAll(
                bucket,
                IntStream.range(0, 150)
                        .mapToObj(i -> new DeletionRequest(new ObjectKey("k" + i), null, WritePreconditions.NONE)
                                .by(i % 15 == 0 ? ALICE : JOB))
                        .toList());
        CATALOGUE.usage.aggregate();
        CATALOGUE.database.call("select examine_removals(buckets_to_examine())");

        var deletion = HISTORY.histories.describe(bucket).getMassDeletion();
        assertThat(deletion.getAuthor().getId()).isEqualTo(JOB.id());
        assertThat(deletion.getObjects()).isEqualTo(150);
        assertThat(deletion.getUndoUntil()).isEmpty();
        HISTORY.run(undo(bucket, JOB.id(), PointInTime.parse(deletion.getUndoAt())));
        CATALOGUE.database.call("select examine_removals(buckets_to_examine())");

        assertThat(HISTORY.sizes(bucket)).hasSize(140).doesNotContainKey("k15");
        assertThat(HISTORY.histories.describe(bucket).hasMassDeletion()).isFalse();
    }

    @Test
    void theUndoOfAMassDeletionBySeveralAuthorsKeepsLaterOverwrites() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.rangeClosed(0, 150).forEach(i -> HISTORY.put(bucket, "k" + i, 1, UPLOADER));
        IntStream.range(0, 150).forEach(i -> HISTORY.delete(bucket, "k" + i, null, i % 2 == 0 ? ALICE : JOB));
        CATALOGUE.usage.aggregate();
        CATALOGUE.database.call("select examine_removals(buckets_to_examine())");
        HISTORY.put(bucket, "k150", 2, ALICE);
        // Counts that overwrite as if five minutes had passed.
        int _ = CATALOGUE.database.transaction(
                jdbc -> jdbc.sql("""
                insert into edit_count (bucket_id, minute, author, first_change, last_change, written, deleted, removed)
                select ?, date_trunc('minute', later), '', later, later, 1, 0, 1
                from (select now() + interval '5 minutes' as later) as clock""").param(bucket.value()).update());

        var deletion = HISTORY.histories.describe(bucket).getMassDeletion();
        var period = new ChangeRequest.UndoFilter(
                null, PointInTime.parse(deletion.getUndoAt()), PointInTime.parse(deletion.getUndoUntil()));
        HISTORY.run(ChangeRequest.undo(bucket, period, "", false));

        assertThat(HISTORY.sizes(bucket)).hasSize(151).containsEntry("k150", 2L);
    }

    @Test
    void theHistoryDoesNotExpireWhileAnUndoReadsIt() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        BucketId snapshot = HISTORY.snapshot(bucket, "early");
        HISTORY.put(bucket, "k", 1, ALICE);
        HISTORY.put(bucket, "k", 2, JOB);
        UUID change = HISTORY.changes.start(undo(bucket, "job", null), null);

        CATALOGUE.expiry.dropWhile(bucket, () -> true);
        HISTORY.changes.await(bucket, change, Duration.ofMinutes(1));
        assertThat(HISTORY.sizes(bucket)).isEqualTo(Map.of("k", 1L));

        CATALOGUE.expiry.dropWhile(bucket, () -> true);
        assertThatThrownBy(() -> HISTORY.run(undo(bucket, "job", snapshot.at())))
                .hasMessageContaining("older than the history");
    }

    @Test
    void aNullVersionThatAReplicaHasReplacedComesBack() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        HISTORY.put(bucket, "k", 1, ALICE);
        CATALOGUE.buckets.setVersioning(bucket, Versioning.ENABLED);
        CATALOGUE.database.call("""
                select commit_objects(array[jsonb_populate_record(null::put, jsonb_build_object(
                    'bucket_id', ?::uuid, 'key', 'k', 'commit_id', gen_random_uuid(), 'size', 0, 'etag', md5(''),
                    'extras', jsonb_build_object(
                        'author', ?::text, 'version_id', null_version(), 'modified', now() + '1s')))], '1h', '30s')
                """, bucket.value(), JOB.id());
        assertThat(HISTORY.sizes(bucket)).isEqualTo(Map.of("k", 0L));

        HISTORY.run(undo(bucket, "job", null));

        assertThat(HISTORY.sizes(bucket)).isEqualTo(Map.of("k", 1L));
    }

    @Test
    void aUserThatIsNamedLikeAnAccountDoesNotStandForItsUsers() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        HISTORY.put(bucket, "good", 1, ALICE);
        HISTORY.put(bucket, "bad", 1, new Author("1", ALICE.accountId(), "KEY"));

        HISTORY.run(undo(bucket, ALICE.accountId(), null));

        assertThat(HISTORY.sizes(bucket)).containsOnlyKeys("good");
    }

    @Test
    void aNameSelectsNoUserOfAnotherAccount() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        HISTORY.put(bucket, "own", 1, JOB);
        HISTORY.put(bucket, "foreign", 1, new Author("2", "job", "KEY"));

        HISTORY.run(undo(bucket, "job", null));
        assertThat(HISTORY.sizes(bucket)).containsOnlyKeys("foreign");

        HISTORY.run(undo(bucket, "2:job", null));
        assertThat(HISTORY.sizes(bucket)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void anUndoDoesNotDependOnThePagesInWhichItReadsEdits(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        Random random = Seed.random();
        for (int key = 0; key < 12; key++) {
            editRandomly(bucket, "k" + key, random);
            for (String by : List.of("job", "alice")) {
                ChangeRequest request =
                        ChangeRequest.undo(bucket, new ChangeRequest.UndoFilter(by, null, null), "k" + key, true);

                assertThat(differences(request, 1)).isEqualTo(differences(request, 1_000));
            }
        }
    }

    private static void editRandomly(BucketId bucket, String key, Random random) {
        List<VersionId> versions = new ArrayList<>();
        Author author = ALICE;
        for (int edit = 1; edit <= 20; edit++) {
            author = random.nextInt(4) > 0 ? author : List.of(ALICE, JOB).get(random.nextInt(2));
            switch (random.nextInt(HISTORY.find(bucket, key).isPresent() ? 6 : 4)) {
                case 0 -> HISTORY.delete(bucket, key, null, author);
                case 4 -> HISTORY.tag(bucket, key, "t" + edit, author);
                case 5 -> HISTORY.delete(bucket, key, versions.get(random.nextInt(versions.size())), author);
                default -> {
                    HISTORY.put(bucket, key, edit, author);
                    versions.add(CATALOGUE.get(bucket, key).version());
                }
            }
        }
    }

    private static List<String> differences(ChangeRequest request, int page) {
        return CATALOGUE
                .jdbc
                .sql("select d::text from preview_differences(" + ChangeRequest.SQL + ", '', ?) d where kind <> ''")
                .params(request.parameters())
                .param(page)
                .query((row, _) -> row.getString(1))
                .list();
    }

    /** Replicas have such ordinals if they arrive late, or if the clock of their site is ahead. */
    @ParameterizedTest
    @ValueSource(ints = {-3_600_000, -1_500, -900, 900, 1_900, 3_600_000})
    void versionsAreFoundWhateverTimeTheirOrdinalsHave(int skewMillis) {
        BucketId bucket = HISTORY.bucket(Versioning.ENABLED);
        HISTORY.put(bucket, "k", 1, ALICE);
        BucketId first = HISTORY.snapshot(bucket, "first");
        HISTORY.put(bucket, "k", 2, ALICE);
        HISTORY.put(bucket, "k", 3, JOB);
        CATALOGUE.database.update(
                "update object_version set ordinal = ordinal + (?::bigint << 20) where bucket_id = ?",
                skewMillis,
                bucket.value());

        assertThat(HISTORY.sizes(first)).containsEntry("k", 1L);
        HISTORY.run(undo(bucket, "job", first.at()));
        assertThat(HISTORY.sizes(bucket)).containsEntry("k", 2L);
    }

    @Test
    void keysWithManyEditsShortenTheStepsOfAnUndo() {
        BucketId bucket = HISTORY.bucket(Versioning.ENABLED);
        for (String key : List.of("a", "b", "c")) {
            HISTORY.put(bucket, key, 1, ALICE);
            IntStream.range(0, 30).forEach(_ -> HISTORY.delete(bucket, key, null, JOB));
        }
        UUID change = HISTORY.changes.start(undo(bucket, "job", null), null);

        HISTORY.changes.advance(change, 10, Duration.ofMinutes(1));
        assertThat(HISTORY.changes.list(bucket).getFirst().getAdded()).isEqualTo(1);

        HISTORY.changes.await(bucket, change, Duration.ofMinutes(1));
        assertThat(HISTORY.sizes(bucket)).containsOnlyKeys("a", "b", "c");
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void laterDeletionsByOthersStay(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        for (String key : List.of("before", "during")) {
            HISTORY.put(bucket, key, 1, ALICE);
            HISTORY.delete(bucket, key, null, JOB);
        }
        putAndDelete(bucket, "before", ALICE);
        UUID change = HISTORY.changes.start(undo(bucket, "job", null), null);
        putAndDelete(bucket, "during", ALICE);

        assertThat(HISTORY.changes.await(bucket, change, Duration.ofMinutes(1)).getConflictsList())
                .containsExactly("before", "during");
        assertThat(HISTORY.sizes(bucket)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void keepingNewObjectsBringsBackThoseThatTheAuthorHasDeleted(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        putAndDelete(bucket, "k", JOB);

        HISTORY.run(undo(bucket, "job", null).with(List.of(ChangeRequest.Restriction.NO_DELETIONS)));

        assertThat(HISTORY.sizes(bucket)).containsOnlyKeys("k");
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void theTagsOfAScannerDoNotProtectAnOverwrite(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        List.of("once", "twice").forEach(key -> HISTORY.put(bucket, key, 1, ALICE));
        for (String key : List.of("once", "twice", "twice")) {
            HISTORY.put(bucket, key, 2, JOB);
            HISTORY.tag(bucket, key, "scanned", ALICE);
        }

        HISTORY.run(undo(bucket, "job", null));

        assertThat(HISTORY.sizes(bucket)).isEqualTo(Map.of("once", 1L, "twice", 1L));
    }

    @Test
    void aMergeThatWasUndoneCanBeRepeated() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        BucketId branch = HISTORY.branch(bucket);
        HISTORY.put(branch, "k", 1, ALICE);
        for (int i = 0; i < 3; i++) {
            BucketChange merge = HISTORY.run(ChangeRequest.merge(bucket, branch, false));
            assertThat(merge.getAdded()).isOne();
            HISTORY.run(undo(bucket, merge));
        }
    }

    @Test
    void smallChangesDoNotDisplaceLargerOnes() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        BucketId branch = HISTORY.branch(bucket);
        BucketChange merge = putAndMerge(bucket, branch, "a");
        for (int i = 0; i < 22; i++) {
            putAndDelete(bucket, "folder/k", JOB);
            HISTORY.run(ChangeRequest.undelete(bucket, null, "folder/", false));
            HISTORY.run(ChangeRequest.undelete(bucket, null, "", false));
        }

        assertThat(HISTORY.changes.list(bucket)).hasSize(41).contains(merge);
        HISTORY.run(undo(bucket, merge));
        assertThat(putAndMerge(bucket, branch).getAdded()).isOne();
    }

    @Test
    void theUndoOfAnEarlierMergeDoesNotRepeatALaterOne() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        BucketId branch = HISTORY.branch(bucket);
        BucketChange first = putAndMerge(bucket, branch, "a");
        putAndMerge(bucket, branch, "b");
        HISTORY.delete(bucket, "b", null, JOB);

        HISTORY.run(undo(bucket, first));
        HISTORY.run(undo(bucket, putAndMerge(bucket, branch, "c")));
        putAndMerge(bucket, branch);

        assertThat(HISTORY.sizes(bucket)).containsOnlyKeys("c");
    }

    @Test
    void mergesThatAreUndoneInReverseOrderCanBeRepeated() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        BucketId branch = HISTORY.branch(bucket);
        BucketChange first = putAndMerge(bucket, branch, "a");
        BucketChange second = putAndMerge(bucket, branch, "b");
        putAndMerge(bucket, branch);

        HISTORY.run(undo(bucket, second));
        HISTORY.run(undo(bucket, first));

        assertThat(putAndMerge(bucket, branch).getAdded()).isEqualTo(2);
    }

    @Test
    void aMergeThatIsPartlyUndoneIsNotRepeated() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        BucketId branch = HISTORY.branch(bucket);
        BucketChange merge = putAndMerge(bucket, branch, "a", "b");
        HISTORY.put(bucket, "b", 2, JOB);

        assertThat(HISTORY.run(undo(bucket, merge)).getSkipped()).isOne();
        HISTORY.delete(bucket, "b", null, JOB);

        assertThat(putAndMerge(bucket, branch).getAdded()).isZero();
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void aMassDeletionIsReportedUntilItsObjectsAreBack(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        IntStream.range(0, 150).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));
        HISTORY.snapshot(bucket, "holding");
        IntStream.range(0, 150).forEach(i -> HISTORY.delete(bucket, "k" + i, null, JOB));
        for (String prefix : List.of("empty/", "k0", "k2")) {
            HISTORY.run(ChangeRequest.undelete(bucket, null, prefix, false));
            assertThat(hasMassDeletion(bucket)).as(prefix).isTrue();
        }

        HISTORY.run(ChangeRequest.undelete(bucket, null, "k", false));

        assertThat(HISTORY.histories.describe(bucket).hasMassDeletion()).isFalse();
        assertThat(hasMassDeletion(bucket)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"OFF", "ENABLED"})
    void statusFilesAndLockFilesAreNoMassDeletion(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        for (int i = 0; i < 105; i++) {
            HISTORY.put(bucket, "status.json", 1, JOB);
            putAndDelete(bucket, "lock" + i, JOB);
        }

        assertThat(hasMassDeletion(bucket)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void theRestoreOfAWriterIsAMassDeletionThatAnotherWriterCanRepair(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        IntStream.range(0, 120).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));
        HISTORY.snapshot(bucket, "old");
        IntStream.range(0, 150).forEach(i -> HISTORY.put(bucket, "k" + i, 2, ALICE));
        forgetRemovals(bucket);
        var sizes = HISTORY.sizes(bucket);
        BucketId old = new BucketId(bucket.value(), PointInTime.parse("old"));

        runAsWriter(ChangeRequest.restore(bucket, old, "k", false), JOB);

        assertThat(hasMassDeletion(bucket)).isTrue();
        var deletion = HISTORY.histories.describe(bucket).getMassDeletion();
        assertThat(deletion.getAuthor().getId()).isEqualTo(JOB.id());
        assertThat(deletion.getObjects()).isEqualTo(150);

        ChangeRequest advice = undo(bucket, JOB.id(), PointInTime.parse(deletion.getUndoAt()));
        runAsWriter(advice.with(List.of(ChangeRequest.Restriction.NO_DELETIONS)), ALICE);

        assertThat(HISTORY.sizes(bucket)).isEqualTo(sizes);
        assertThat(hasMassDeletion(bucket)).isFalse();
        assertThat(removals(bucket)).as("the repair adds none").isEqualTo(150);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUndoIsAMassDeletionUnlessItsAuthorCouldDismissIt(boolean mayDismiss) {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, 150).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));

        HISTORY.run(undo(bucket, ALICE.id(), null).by(JOB).with(mayDismiss ? List.of() : OF_A_WRITER));

        assertThat(HISTORY.sizes(bucket)).isEmpty();
        assertThat(hasMassDeletion(bucket)).isEqualTo(!mayDismiss);
    }

    @Test
    void anOpenMassDeletionDoesNotHideTheRemovalOfOlderObjects() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, 150).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));
        IntStream.range(0, 120).forEach(i -> HISTORY.put(bucket, "k" + i, 2, JOB));
        assertThat(hasMassDeletion(bucket)).isTrue();

        runAsWriter(undo(bucket, ALICE.id(), null), JOB);

        assertThat(removals(bucket)).isEqualTo(150);
    }

    @Test
    void aChangeThatIsTooLargeToExamineIsNotItsOwnRepair() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, 10).forEach(i -> HISTORY.put(bucket, "k" + i % 5, 1, i < 5 ? JOB : ALICE));
        forgetRemovals(bucket);

        runAsWriter(undo(bucket, ALICE.id(), null), JOB);

        assertThat(lostBeyondTheLimit(bucket)).isEqualTo(5);
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void evictingTheHistoryDoesNotHideALaterMassDeletion(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        IntStream.range(0, 120).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));
        IntStream.range(0, 120).forEach(_ -> putAndDelete(bucket, "temporary", JOB));
        HISTORY.tag(bucket, "k0", "enters the history", JOB);
        CATALOGUE.expiry.dropWhile(bucket, () -> true);
        assertThat(hasMassDeletion(bucket)).isFalse();

        IntStream.range(0, 120).forEach(i -> HISTORY.delete(bucket, "k" + i, null, JOB));

        assertThat(hasMassDeletion(bucket)).isTrue();
    }

    @Test
    void aMassDeletionIsReportedEvenIfItsHistoryIsAlreadyEvicted() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, 120).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));
        makeOld(bucket);
        IntStream.range(0, 120).forEach(i -> HISTORY.put(bucket, "k" + i, 2, JOB));
        CATALOGUE.expiry.dropWhile(bucket, () -> true);

        assertThat(hasMassDeletion(bucket)).isTrue();

        HISTORY.histories.dismissMassDeletion(bucket);
        assertThat(hasMassDeletion(bucket)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"120, false", "120, true", "60, false", "60, true"})
    void evictionsDoNotHideTheLossOfYoungObjects(int evicted, boolean overwritten) {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, 120).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));
        for (int i = 0; i < 120; i++) {
            if (overwritten) {
                HISTORY.put(bucket, "k" + i, 2, JOB);
            } else {
                HISTORY.delete(bucket, "k" + i, null, JOB);
            }
            if (i < evicted && i % 30 == 29) {
                evict(bucket);
            }
        }

        assertThat(hasMassDeletion(bucket)).isTrue();
        assertThat(HISTORY.histories.describe(bucket).getMassDeletion().getObjects())
                .isEqualTo(120);
        HISTORY.histories.dismissMassDeletion(bucket);
        assertThat(hasMassDeletion(bucket)).isFalse();
    }

    @Test
    void evictedCleanUpsStatusFilesAndQueuesAreNoMassDeletion() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, 105).forEach(i -> HISTORY.put(bucket, "own" + i, 1, JOB));
        for (int i = 0; i < 105; i++) {
            HISTORY.put(bucket, "status.json", 1, JOB);
            HISTORY.put(bucket, "queue/" + i, 1, ALICE);
            HISTORY.delete(bucket, "queue/" + i, null, JOB);
            HISTORY.delete(bucket, "own" + i, null, JOB);
            evict(bucket);
        }

        assertThat(hasMassDeletion(bucket)).isFalse();
    }

    @Test
    void theRepairOfALaterMassDeletionDoesNotEndAnEarlierOne() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        CATALOGUE.database.update("""
                update bucket set mass_deletion = now() - interval '2 days', mass_deletion_objects = 5000,
                    mass_deletion_until = now() - interval '47 hours'
                where bucket_id = ?""", bucket.value());
        var earlier = HISTORY.histories.describe(bucket).getMassDeletion();
        IntStream.range(0, 120).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));
        IntStream.range(0, 120).forEach(i -> HISTORY.delete(bucket, "k" + i, null, JOB));
        assertThat(hasMassDeletion(bucket)).isTrue();
        var later = HISTORY.histories.describe(bucket).getMassDeletion();
        assertThat(later.getObjects()).isEqualTo(120);

        HISTORY.run(undo(bucket, JOB.id(), PointInTime.parse(later.getUndoAt())));

        assertThat(hasMassDeletion(bucket)).isTrue();
        assertThat(HISTORY.histories.describe(bucket).getMassDeletion()).isEqualTo(earlier);
        HISTORY.histories.dismissMassDeletion(bucket);
        assertThat(hasMassDeletion(bucket)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1000, false"})
    void temporaryFilesDoNotMakeTheRemovalOfOldObjectsUsual(int oldYesterday, boolean reported) {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        CATALOGUE.database.update(
                "insert into removal_count values (?, now() - interval '1 day', now() - interval '1 day', 1000, ?)",
                bucket.value(),
                oldYesterday);
        IntStream.range(0, 120).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));
        makeOld(bucket);

        IntStream.range(0, 120).forEach(i -> HISTORY.delete(bucket, "k" + i, null, i % 2 == 0 ? ALICE : JOB));

        assertThat(hasMassDeletion(bucket)).isEqualTo(reported);
        String ended = "select mass_deletion_end(b) is not null from bucket b where bucket_id = ?";
        assertThat(CATALOGUE.database.value(Boolean.class, ended, bucket.value()))
                .isEqualTo(reported);
    }

    @Test
    void undeletedTemporaryFilesDoNotHideAMassDeletionWhoseHistoryIsEvicted() {
        BucketId bucket = withUndeletedDecoys(120, "");
        CATALOGUE.expiry.dropWhile(bucket, () -> true);

        assertThat(hasMassDeletion(bucket)).isTrue();
    }

    @Test
    void aFolderOfUndeletedTemporaryFilesDoesNotHideRemovalsThatAreTooManyToExamine() {
        assertThat(lostBeyondTheLimit(withUndeletedDecoys(5, "decoy/"))).isEqualTo(5);
    }

    /** Returns a bucket that has lost its old objects, after as many temporary files were undeleted. */
    private static BucketId withUndeletedDecoys(int count, String prefix) {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, count).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));
        makeOld(bucket);
        IntStream.range(0, count).forEach(i -> putAndDelete(bucket, "decoy/" + i, JOB));
        runAsWriter(ChangeRequest.undelete(bucket, null, prefix, false), JOB);
        IntStream.range(0, count).forEach(i -> HISTORY.delete(bucket, "k" + i, null, JOB));
        return bucket;
    }

    @Test
    void aMassDeletionOutlastsTheHistoryUntilItIsDismissed() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, 260).forEach(i -> HISTORY.put(bucket, "k" + i % 130, 1, JOB));
        assertThat(hasMassDeletion(bucket)).isTrue();

        CATALOGUE.expiry.dropWhile(bucket, () -> true);
        assertThat(hasMassDeletion(bucket)).isTrue();
        assertThat(HISTORY.histories.describe(bucket).getMassDeletion().getUndoAt())
                .isEmpty();

        HISTORY.histories.dismissMassDeletion(bucket);
        assertThat(hasMassDeletion(bucket)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "k"})
    void removalsThatAreTooManyToExamineCountUntilTheyAreRestored(String prefix) {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, 5).forEach(i -> HISTORY.put(bucket, "k" + i, 1, ALICE));
        IntStream.range(0, 5).forEach(i -> HISTORY.delete(bucket, "k" + i, null, JOB));
        assertThat(lostBeyondTheLimit(bucket)).isEqualTo(5);

        HISTORY.run(ChangeRequest.undelete(bucket, null, prefix, false));

        assertThat(lostBeyondTheLimit(bucket)).isZero();
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void tooManyTemporaryFilesAreNoLossAndHideNone(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        List.of("x", "y", "z").forEach(key -> HISTORY.put(bucket, key, 1, JOB));
        makeOld(bucket);
        for (int i = 0; i < 35; i++) {
            HISTORY.put(bucket, "queue/" + i, 1, ALICE);
            HISTORY.delete(bucket, "queue/" + i, null, i == 0 ? ALICE : JOB);
        }
        assertThat(lostBeyondTheLimit(bucket)).isZero();

        HISTORY.delete(bucket, "x", null, JOB);
        HISTORY.put(bucket, "y", 2, JOB);
        HISTORY.putMultipart(bucket, "z", 2, JOB);

        assertThat(lostBeyondTheLimit(bucket)).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"OFF, false", "OFF, true", "ENABLED, false", "ENABLED, true"})
    void deletingOwnUploadsIsAMassDeletionOnlyIfTheyAreOld(Versioning versioning, boolean old) {
        BucketId bucket = HISTORY.bucket(versioning);
        IntStream.range(0, 100).forEach(i -> HISTORY.put(bucket, "k" + i, 1, JOB));
        if (old) {
            makeOld(bucket);
            HISTORY.tag(bucket, "k0", "does not make it new", JOB);
        }

        IntStream.range(0, 100).forEach(i -> HISTORY.delete(bucket, "k" + i, null, JOB));

        assertThat(hasMassDeletion(bucket)).isEqualTo(old);
    }

    @Test
    void theDeletionsOfAMergeAreAMassDeletion() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        IntStream.range(0, 100).forEach(i -> HISTORY.put(bucket, "k" + i, 1, UPLOADER));
        BucketId branch = HISTORY.branch(bucket);
        IntStream.range(0, 100).forEach(i -> HISTORY.delete(branch, "k" + i, null, JOB));

        BucketChange merge =
                HISTORY.run(ChangeRequest.merge(bucket, branch, false).by(ALICE));
        assertThat(hasMassDeletion(bucket)).isTrue();

        HISTORY.run(undo(bucket, merge));
        assertThat(hasMassDeletion(bucket)).isFalse();
    }

    @Test
    void theRepairOfAnAdministratorCancelsThePreparedChangeOfAWriter() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        ChangeRequest repair = ChangeRequest.undelete(bucket, null, "", false);
        assertThat(begin(repair.with(OF_A_WRITER))).isPresent();
        assertThat(begin(repair.with(OF_A_WRITER))).isEmpty();

        UUID change = HISTORY.changes.start(repair, null);
        assertThat(begin(repair)).as("another administrator waits").isEmpty();

        HISTORY.changes.await(bucket, change, Duration.ofMinutes(1));
        assertThat(HISTORY.changes.list(bucket))
                .extracting(BucketChange::getState)
                .containsExactly(BucketChange.State.DONE, BucketChange.State.CANCELLED);
    }

    @Test
    void anAdministratorIsNextAfterTheVisibleChangeOfAWriter() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        putAndDelete(bucket, "k", JOB);
        ChangeRequest repair = ChangeRequest.undelete(bucket, null, "", false);
        ChangeRequest ofWriter = repair.with(OF_A_WRITER);
        UUID visible = begin(ofWriter).orElseThrow();
        while (HISTORY.changes.list(bucket).getFirst().getState() == BucketChange.State.PREPARING) {
            HISTORY.changes.advance(visible, 10, Duration.ofMinutes(1));
        }
        assertThat(begin(repair)).isEmpty();
        HISTORY.changes.await(bucket, visible, Duration.ofMinutes(1));

        assertThat(begin(ofWriter)).isEmpty();
        HISTORY.run(repair);
        assertThat(HISTORY.run(ofWriter).getState()).isEqualTo(BucketChange.State.DONE);
    }

    @ParameterizedTest
    @CsvSource({"job, own", "2:job, foreign", "KEY, foreign", "anonymous, unsigned", "1:anonymous, namesake"})
    void aSearchSelectsAuthorsLikeAnUndo(String by, String key) {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        HISTORY.put(bucket, "own", 1, JOB);
        HISTORY.put(bucket, "foreign", 1, new Author("2", "job", "KEY"));
        HISTORY.put(bucket, "unsigned", 1, Author.ANONYMOUS);
        HISTORY.put(bucket, "namesake", 1, new Author("1", "anonymous", ""));
        SearchRequest.Builder search = SearchRequest.newBuilder().setAccountId("1");
        search.getSearchBuilder().getFilterBuilder().setAuthor(by);

        assertThat(new ObjectScanner(CATALOGUE.database)
                        .scan(bucket, search.build(), 10, 10)
                        .getCandidatesList())
                .extracting(found -> found.getObject().getKey())
                .containsExactly(key);
    }

    @Test
    void manyNoncurrentVersionsDoNotPreventTheExamination() {
        BucketId bucket = HISTORY.bucket(Versioning.ENABLED);
        IntStream.range(0, 10).forEach(_ -> HISTORY.put(bucket, "status.json", 1, JOB));

        String keys = "select (removed_keys(b, history_from, now(), 3)).keys::text from bucket b where bucket_id = ?";
        assertThat(CATALOGUE.database.value(String.class, keys, bucket.value())).isEqualTo("{status.json}");
    }

    @Test
    void anOldMassDeletionIsCheckedAgainOnlyAfterAPauseOrARepair() {
        BucketId bucket = HISTORY.bucket(Versioning.OFF);
        putAndDelete(bucket, "k", JOB);
        CATALOGUE.usage.aggregate();
        String due = """
                select is_recheck_due(jsonb_populate_record(b, jsonb_build_object(
                    'history_from', '-infinity', 'mass_deletion', now() - interval '1 day',
                    'mass_deletion_checked', now() - ?::interval)))
                from bucket b where bucket_id = ?""";
        assertThat(CATALOGUE.database.value(Boolean.class, due, "61 min", bucket.value()))
                .isTrue();
        assertThat(CATALOGUE.database.value(Boolean.class, due, "59 min", bucket.value()))
                .isFalse();

        HISTORY.run(ChangeRequest.undelete(bucket, null, "k", false));

        assertThat(CATALOGUE.database.value(Boolean.class, due, "59 min", bucket.value()))
                .isTrue();
    }

    private static BucketChange putAndMerge(BucketId bucket, BucketId branch, String... keys) {
        List.of(keys).forEach(key -> HISTORY.put(branch, key, 1, ALICE));
        return HISTORY.run(ChangeRequest.merge(bucket, branch, false));
    }

    private static void runAsWriter(ChangeRequest request, Author author) {
        HISTORY.run(request.with(OF_A_WRITER).by(author));
        CATALOGUE.usage.aggregate();
    }

    /** Makes one attempt, and does not help a running change to end. */
    private static Optional<UUID> begin(ChangeRequest request) {
        return CATALOGUE.database.statement(
                jdbc -> jdbc.sql("select begin_change(" + ChangeRequest.SQL + ", null, null, null, null)")
                        .params(request.parameters())
                        .query(UUID.class)
                        .optional());
    }

    /** Returns the objects that are lost since the first removal, if only three rows may be examined. */
    private static long lostBeyondTheLimit(BucketId bucket) {
        CATALOGUE.usage.aggregate();
        return CATALOGUE.database.value(Long.class, """
                select lost_objects(
                    b, (select min(first_change) from removal_count where bucket_id = b.bucket_id), now(), 3)
                from bucket b where bucket_id = ?""", bucket.value());
    }

    private static void evict(BucketId bucket) {
        var _ = CATALOGUE.expiry.step(bucket.value(), null, 1_000, Long.MAX_VALUE, HistoryExpiry.Cause.QUOTA);
    }

    private static void makeOld(BucketId bucket) {
        CATALOGUE.database.update(
                "update object_version set modified = modified - interval '2 hours' where bucket_id = ?",
                bucket.value());
    }

    private static long removals(BucketId bucket) {
        return CATALOGUE.database.value(
                Long.class, "select sum(objects)::bigint from removal_count where bucket_id = ?", bucket.value());
    }

    /** As if the overwrites so far had happened long ago. */
    private static void forgetRemovals(BucketId bucket) {
        CATALOGUE.usage.aggregate();
        CATALOGUE.database.update("delete from removal_count where bucket_id = ?", bucket.value());
        CATALOGUE.database.update("delete from edit_count where bucket_id = ?", bucket.value());
    }

    private static boolean hasMassDeletion(BucketId bucket) {
        CATALOGUE.usage.aggregate();
        CATALOGUE.database.call("select examine_removals(buckets_to_examine())");
        return HISTORY.histories.describe(bucket).hasMassDeletion();
    }

    private static void putAndDelete(BucketId bucket, String key, Author author) {
        HISTORY.put(bucket, key, 2, author);
        HISTORY.delete(bucket, key, null, author);
    }

    private static ChangeRequest undo(BucketId bucket, BucketChange change) {
        var period = new ChangeRequest.UndoFilter(
                null, PointInTime.parse(change.getUndoAt()), PointInTime.parse(change.getPublishedAt()));
        return ChangeRequest.undo(bucket, period, "", false);
    }

    private static ChangeRequest undo(BucketId bucket, String by, @Nullable PointInTime since) {
        return ChangeRequest.undo(bucket, new ChangeRequest.UndoFilter(by, since, null), "", false)
                .by(ALICE);
    }
}
