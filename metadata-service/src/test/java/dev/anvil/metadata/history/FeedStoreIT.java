package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.api.v1.Snapshot;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.DeletionHalt;
import dev.anvil.metadata.feed.FeedStore;
import dev.anvil.metadata.feed.FeedUpkeep;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.ProtoTimestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which a change feed could get a gap. {@link HistoryModelIT} follows random histories. */
class FeedStoreIT {
    private static final HistoryFixture HISTORY = new HistoryFixture();
    private static final RegionalCatalogue CATALOGUE = HISTORY.catalogue;
    private static final FeedStore FEEDS = CATALOGUE.feeds;
    private static final ObjectKey KEY = new ObjectKey("key");

    private final BucketId bucket = HISTORY.bucket(Versioning.OFF);

    @AfterAll
    static void close() {
        HISTORY.close();
    }

    @ParameterizedTest
    @CsvSource({"OFF, Delete", "ENABLED, DeleteMarkerCreated"})
    void eventsNameTheirTypesCausesAndAuthors(Versioning versioning, String removal) {
        CATALOGUE.buckets.setVersioning(bucket, versioning);
        Follower follower = Follower.of(HISTORY, bucket);
        put(1, author("writer"), null);
        BucketId past = HISTORY.now(bucket);
        CATALOGUE.updates.putTags(bucket, KEY, null, null, List.of(new Tag("a", "b")), author("tagger"));
        CATALOGUE.updates.putTags(bucket, KEY, null, null, List.of(), author("tagger"));
        CATALOGUE.updates.putAcl(bucket, KEY, null, null, "public-read", author("owner"));
        delete(author("deleter"));
        HISTORY.run(ChangeRequest.restore(bucket, past, "", false).by(author("restorer")));
        CATALOGUE.updates.putLock(bucket, KEY, null, new ObjectLockChange.LegalHoldChange(false), author("lawyer"));
        CATALOGUE.updates.putLock(
                bucket, KEY, null, new ObjectLockChange.RetentionChange(null, true), author("lawyer"));
        delete(Author.LIFECYCLE);

        assertThat(follower.catchUp())
                .map(FeedStoreIT::describe)
                .containsExactly(
                        "ObjectCreated:Put REQUEST writer",
                        "ObjectTagging:Put REQUEST tagger",
                        "ObjectTagging:Delete REQUEST tagger",
                        "ObjectAcl:Put REQUEST owner",
                        "ObjectRemoved:" + removal + " REQUEST deleter",
                        "ObjectCreated:Copy RESTORE restorer",
                        "ObjectCreated:PutLegalHold REQUEST lawyer",
                        "ObjectCreated:PutRetention REQUEST lawyer",
                        "LifecycleExpiration:" + removal + " LIFECYCLE lifecycle");
    }

    @Test
    void onlyAnUploadByAFormIsAPost() {
        Follower follower = Follower.of(HISTORY, bucket);
        ObjectCommit put = RegionalCatalogue.commit(bucket, "a", 1);
        ObjectCommit post = new ObjectCommit(
                bucket,
                put.key(),
                put.version(),
                put.content(),
                put.attributes(),
                put.preconditions(),
                null,
                null,
                true);
        CATALOGUE.commits.commit(post);
        BucketId past = HISTORY.now(bucket);
        CATALOGUE.put(bucket, "a", 2);
        HISTORY.run(ChangeRequest.restore(bucket, past, "", false));

        assertThat(follower.catchUp())
                .map(Feeds::s3Name)
                .containsExactly("ObjectCreated:Post", "ObjectCreated:Put", "ObjectCreated:Copy");
    }

    @Test
    void bucketWithoutAReaderHasNoEvents() {
        assertThat(FEEDS.find(bucket, null)).isEmpty();
        assertThat(snapshot("early").getCursor()).isEmpty();
        CATALOGUE.put(bucket, "a", 1);
        HISTORY.tag(bucket, "a", "tag");
        CATALOGUE.delete(bucket, "a");

        assertThat(keysAfter(FeedCursor.parse(FEEDS.open(bucket, Instant.EPOCH).getCursor())))
                .isEmpty();
    }

    @Test
    void repeatedCommitHasOneEvent() {
        FeedCursor start = end();
        ObjectCommit commit = RegionalCatalogue.commit(bucket, "a", 1);
        CATALOGUE.commits.commit(commit);
        CATALOGUE.commits.commit(commit);

        assertThat(keysAfter(start)).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstReaderWaitsForWritersThatAddNoEvent(boolean afterRule) {
        Follower follower = CATALOGUE.overlap(() -> HISTORY.putMultipart(bucket, "slow", 1), () -> {
            setNotifications(afterRule);
            return Follower.of(HISTORY, bucket);
        });

        assertThat(follower.currentSizes()).containsOnlyKeys("slow");
    }

    @Test
    void eventThatCommitsLateIsNotSkipped() {
        FeedCursor start = end();
        EventPage early = CATALOGUE.overlap(() -> HISTORY.putMultipart(bucket, "slow", 1), () -> {
            CATALOGUE.put(bucket, "fast", 2);
            return read(start);
        });

        assertThat(keys(early)).containsExactly("fast");
        assertThat(keysAfter(FeedCursor.parse(early.getCursor()))).containsExactly("slow");
    }

    @Test
    void snapshotSeparatesEarlierWritesFromLaterOnes() {
        HISTORY.snapshots.startFeed(bucket);
        var snapshot = CATALOGUE.overlap(() -> HISTORY.putMultipart(bucket, "before", 1), () -> snapshot("first"));
        CATALOGUE.put(bucket, "between", 2);
        sql("select create_snapshot(?, 'scheduled', null)");
        CATALOGUE.put(bucket, "after", 3);

        assertThat(keysAfter(FeedCursor.parse(
                        HISTORY.snapshots.list(bucket).getFirst().getCursor())))
                .containsExactly("after");
        assertThat(keysAfter(FeedCursor.parse(snapshot.getCursor()))).containsExactly("between", "after");
    }

    @Test
    void concurrentReadersSeeEveryWriteInTheOrderOfItsKey() {
        int writers = 8;
        int puts = 40;
        List<Follower> followers = List.of(Follower.of(HISTORY, bucket), Follower.of(HISTORY, bucket));
        CompletableFuture<?> writing = CompletableFuture.allOf(IntStream.range(0, writers)
                .mapToObj(writer -> inThread(() -> IntStream.rangeClosed(1, puts)
                        .mapToObj(i -> CATALOGUE.put(bucket, "key" + (writer + i) % 10, (long) writer * puts + i))
                        .toList()))
                .toArray(CompletableFuture<?>[]::new));
        List<CompletableFuture<List<Event>>> reading = followers.stream()
                .map(follower -> inThread(() -> followUntil(writing, follower)))
                .toList();
        writing.join();

        List<Event> events = reading.getFirst().join();
        assertThat(events).hasSize(writers * puts).isEqualTo(reading.getLast().join());
        assertThat(events.stream().collect(Collectors.groupingBy(Event::getKey)).values())
                .allSatisfy(ofKey -> assertThat(ofKey)
                        .map(event -> ProtoTimestamps.instant(event.getTime()))
                        .isSorted());
        assertThat(followers.getFirst().currentSizes()).isEqualTo(HISTORY.sizes(bucket));
    }

    private static List<Event> followUntil(CompletableFuture<?> end, Follower follower) {
        List<Event> events = new ArrayList<>();
        while (!end.isDone()) {
            events.addAll(follower.read(7).getEventsList());
        }
        events.addAll(follower.catchUp());
        return events;
    }

    @Test
    void writeAfterAVisibleRestoreFollowsItsEvent() {
        List.of("a", "b").forEach(key -> CATALOGUE.put(bucket, key, 1));
        BucketId past = HISTORY.now(bucket);
        List.of("a", "b", "c").forEach(key -> CATALOGUE.put(bucket, key, 2));
        UUID change = HISTORY.changes.start(ChangeRequest.restore(bucket, past, "", false), null);
        Follower early = Follower.of(HISTORY, bucket);
        HISTORY.advanceWhile(BucketChange.State.PREPARING, bucket, change);
        Follower late = Follower.of(HISTORY, bucket);
        CATALOGUE.put(bucket, "b", 3);
        HISTORY.advanceWhile(BucketChange.State.APPLYING, bucket, change);

        assertThat(early.currentSizes()).isEqualTo(Map.of("a", 1L, "b", 3L)).isEqualTo(late.currentSizes());
    }

    @Test
    void eventsNameTheCurrentVersionAlsoIfItIsAnotherOne() {
        CATALOGUE.buckets.setVersioning(bucket, Versioning.ENABLED);
        VersionId newer = CATALOGUE.put(bucket, "key", 1).version();
        Follower follower = Follower.of(HISTORY, bucket);

        put(
                2,
                author("site"),
                new Original(RegionalCatalogue.versionId(), Instant.now().minusSeconds(3_600), false));
        assertThat(follower.catchUp()).map(FeedStoreIT::describe).containsExactly("ObjectCreated:Put REPLICATION site");
        assertThat(follower.currentSizes()).containsEntry("key", 1L);

        CATALOGUE.delete(bucket, "key", newer);
        assertThat(follower.currentSizes()).containsEntry("key", 2L);
    }

    @Test
    void purgeLeavesOnlyBareDeletionsOfItsKey() {
        FeedCursor start = end();
        addEvents(5_001);
        Follower behind = Follower.of(HISTORY, bucket);
        delete(author("writer"));
        CATALOGUE.put(bucket, "other", 1);

        HISTORY.histories.purge(bucket, KEY, author("officer"));

        assertThat(keysAfter(start)).containsExactly("key", "other");
        assertThat(keys(FEEDS.readBackwards(bucket, end(), "", 100))).containsExactly("other", "key");
        assertThat(read(start).getEvents(0))
                .matches(event ->
                        !event.hasAuthor() && event.getVersion().getEtag().isEmpty());
        assertThat(behind.currentSizes()).containsOnlyKeys("other");
        assertThat(keys(FEEDS.readAfter(bucket, start.position(), 2))).containsExactly("", "");
    }

    @Test
    void purgeReachesTheFeedsOfBranches() {
        CATALOGUE.put(bucket, "key", 1);
        BucketId inheriting = HISTORY.branch(bucket);
        BucketId tagged = HISTORY.branch(bucket);
        HISTORY.tag(tagged, "key", "own row");
        List<Follower> followers = Stream.of(bucket, inheriting, tagged, HISTORY.branch(tagged))
                .map(member -> Follower.of(HISTORY, member))
                .toList();

        HISTORY.histories.purge(bucket, KEY, author("officer"));

        assertThat(followers).allSatisfy(follower -> {
            assertThat(follower.catchUp())
                    .map(FeedStoreIT::describe)
                    .containsExactly("ObjectRemoved:Delete PURGE officer");
            assertThat(follower.currentSizes()).isEmpty();
        });
    }

    @Test
    void readersChooseATimeAPrefixAndADirection() {
        FeedCursor start = end();
        List.of("a1", "b", "a2", "a3", "c").forEach(key -> CATALOGUE.put(bucket, key, 1));
        Instant third = ProtoTimestamps.instant(read(start).getEvents(2).getTime());
        CATALOGUE.put(bucket, "d", 1);

        assertThat(keysAfter(FeedCursor.parse(FEEDS.open(bucket, third).getCursor())))
                .containsExactly("a2", "a3", "c", "d");
        assertThat(FeedCursor.parse(FEEDS.open(bucket, Instant.EPOCH).getCursor()))
                .isEqualTo(start);
        EventPage forwards = FEEDS.read(bucket, start, "a", 10, Duration.ZERO);
        assertThat(keys(forwards)).containsExactly("a1", "a2", "a3");
        assertThat(forwards).returns(end().toString(), EventPage::getCursor).returns(false, EventPage::getMore);

        EventPage newest = FEEDS.readBackwards(bucket, end(), "a", 2);
        assertThat(keys(newest)).containsExactly("a3", "a2");
        assertThat(FEEDS.readBackwards(bucket, FeedCursor.parse(newest.getCursor()), "a", 2))
                .returns(List.of("a1"), FeedStoreIT::keys)
                .returns(false, EventPage::getMore);
    }

    @Test
    void waitEndsWithAnEventOrWhenTheCallerLeaves() {
        FeedCursor start = end();
        Duration endless = Duration.ofDays(1);
        assertThat(FeedCursor.parse(
                        FEEDS.read(bucket, start, "", 10, endless, () -> false).getCursor()))
                .isEqualTo(start);
        CompletableFuture<Boolean> waits = new CompletableFuture<>();
        CompletableFuture<EventPage> page = inThread(() -> FEEDS.read(bucket, start, "", 10, endless, () -> {
            waits.complete(true);
            return true;
        }));
        waits.join();

        CATALOGUE.put(bucket, "a", 1);

        assertThat(keys(page.join())).containsExactly("a");
    }

    @Test
    void cursorExpiresWithTheFirstEventAfterIt() {
        FeedCursor behind = end();
        CATALOGUE.put(bucket, "old", 1);
        upkeep();
        ageEvents("8 days");
        FeedCursor upToDate = end();
        CATALOGUE.put(bucket, "new", 1);

        upkeep();

        assertExpired(behind, "has expired");
        assertThat(keysAfter(upToDate)).containsExactly("new");
        assertThat(keys(FEEDS.readAfter(bucket, 0, 10))).containsExactly("new");
    }

    @Test
    void unusedFeedIsSwitchedOffAndEndsItsCursors() {
        setNotifications(true);
        CATALOGUE.put(bucket, "a", 1);
        FeedCursor cursor = FeedCursor.parse(snapshot("before").getCursor());
        assertThat(keysAfter(cursor)).isEmpty();
        sql("update feed set last_read = now() - interval '8 days' where bucket_id = ? returning 1");
        upkeep();
        assertThat(storedEvents()).as("while the bucket has notifications").isOne();

        setNotifications(false);
        upkeep();
        CATALOGUE.put(bucket, "unrecorded", 1);

        assertThat(storedEvents()).isZero();
        assertExpired(cursor, "was off");
        assertThat(keysAfter(end())).isEmpty();
        assertExpired(cursor, "was off");
        assertThat(HISTORY.snapshots.list(bucket).getFirst().getCursor()).isEmpty();
    }

    @Test
    void cursorsOfOtherBucketsAndInventedOnesAreRefused() {
        long stamp = end().stamp();
        assertExpired(
                FeedCursor.parse(
                        FEEDS.open(HISTORY.bucket(Versioning.OFF), null).getCursor()),
                "another bucket");
        assertExpired(new FeedCursor(Long.MAX_VALUE, stamp), "another bucket");
        assertExpired(new FeedCursor(Long.MIN_VALUE, stamp), "has expired");
    }

    @Test
    void cursorAfterALostCommitStaysInvalidWhenItsPositionIsUsedAgain() {
        end();
        FeedCursor lost = CATALOGUE.database.transaction(jdbc -> {
            jdbc.sql("savepoint backup").update();
            HISTORY.putMultipart(bucket, "lost", 1);
            FeedCursor cursor = end();
            jdbc.sql("rollback to backup").update();
            return cursor;
        });
        assertExpired(lost, "restore of the database");

        CATALOGUE.put(bucket, "other", 1);

        assertThat(end().position()).isEqualTo(lost.position());
        assertExpired(lost, "restore of the database");
    }

    @Test
    void restoreOfTheDatabaseEndsAllCursors() {
        try (HistoryFixture own = new HistoryFixture()) {
            BucketId restored = own.bucket(Versioning.OFF);
            Follower follower = Follower.of(own, restored);
            DeletionHalt halt = new DeletionHalt(own.catalogue.database);

            halt.noteSeenEpoch(100);
            Follower later = Follower.of(own, restored);
            halt.noteSeenEpoch(200);
            halt.resume();

            assertThatThrownBy(follower::catchUp).hasMessageContaining("restore of the database");
            assertThat(later.catchUp()).isEmpty();
        }
    }

    @Test
    void oldEventsCountForTheQuotaAndMakeRoomBeforeNewerHistory() {
        addEvents(1_500);
        BucketUsage usage = CATALOGUE.usage.of(List.of(bucket));
        assertThat(usage.totalBytes() - usage.bytesForQuota()).isEqualTo(1_500 * (512 + "key".length()));
        ageEvents("1 hour");
        delete(author("deleter"));

        CATALOGUE.expiry.dropWhile(bucket, () -> storedEvents() > 1_400);
        assertThat(CATALOGUE.usage.of(List.of(bucket)).historyBytes()).isOne();

        CATALOGUE.expiry.dropWhile(bucket, () -> true);
        assertThat(CATALOGUE.usage.of(List.of(bucket)).historyBytes()).isZero();
        assertThat(storedEvents()).isEqualTo(1_000);
    }

    @Test
    void eventsOfDeletionsReplaceOldOnesInAFullDatabase() {
        addEvents(1_500);
        ageEvents("1 hour");
        FeedCursor cursor = end();

        EventPage page = CATALOGUE.database.transaction(jdbc -> {
            jdbc.sql("set local anvil.disk_full = 'on'").update();
            delete(author("deleter"));
            return read(cursor);
        });

        assertThat(keys(page)).containsExactly("key");
        assertThat(storedEvents()).isEqualTo(1_500);
    }

    /** Leaves one object. */
    private void addEvents(int count) {
        end();
        CATALOGUE.put(bucket, "key", 1);
        CATALOGUE.database.update("""
                insert into pending_event (bucket_id, event)
                select bucket_id, event from pending_event, generate_series(2, ?) where bucket_id = ?""", count, bucket.value());
        end();
    }

    /** This changes their cursors. */
    private void ageEvents(String interval) {
        CATALOGUE.database.update(
                "update feed_event set numbered = numbered - ?::interval where bucket_id = ?",
                interval,
                bucket.value());
    }

    private long storedEvents() {
        return CATALOGUE.database.value(
                Long.class, "select count(*) from feed_event where bucket_id = ?", bucket.value());
    }

    private static void upkeep() {
        new FeedUpkeep(CATALOGUE.database).run();
    }

    private void sql(String query) {
        CATALOGUE.database.call(query, bucket.value());
    }

    private void setNotifications(boolean present) {
        CATALOGUE.buckets.setNotifications(bucket, new BucketName("photos"), present ? "<rules/>" : null);
    }

    private Snapshot snapshot(String name) {
        return HISTORY.snapshots.create(bucket, new PointInTime.SnapshotName(name), null);
    }

    private void put(long size, Author author, @Nullable Original original) {
        ObjectCommit plain = RegionalCatalogue.commit(bucket, KEY.value(), size);
        CATALOGUE.commits.commit(new ObjectCommit(
                bucket,
                KEY,
                plain.version(),
                plain.content(),
                plain.attributes(),
                plain.preconditions(),
                author,
                original));
    }

    private void delete(Author author) {
        CATALOGUE.deletions.delete(bucket, new DeletionRequest(KEY, null, WritePreconditions.NONE).by(author));
    }

    private FeedCursor end() {
        return FeedCursor.parse(FEEDS.open(bucket, null).getCursor());
    }

    private EventPage read(FeedCursor cursor) {
        return FEEDS.read(bucket, cursor, "", 100, Duration.ZERO);
    }

    private List<String> keysAfter(FeedCursor cursor) {
        return keys(read(cursor));
    }

    private void assertExpired(FeedCursor cursor, String reason) {
        assertThatThrownBy(() -> read(cursor))
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        ServiceFailure.class, e -> assertThat(e.refusal()).isEqualTo(RefusalReason.CURSOR_EXPIRED));
    }

    private static List<String> keys(EventPage page) {
        return page.getEventsList().stream().map(event -> event.getKey()).toList();
    }

    private static String describe(Event event) {
        return Feeds.s3Name(event) + " " + event.getCause() + " "
                + event.getAuthor().getName();
    }

    private static Author author(String name) {
        return new Author("1", name, "KEY");
    }

    private static <T> CompletableFuture<T> inThread(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }
}
