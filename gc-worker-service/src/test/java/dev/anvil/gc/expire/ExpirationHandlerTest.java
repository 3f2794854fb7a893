package dev.anvil.gc.expire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.api.v1.EventPage;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadEntry;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.gc.LeasedTasks;
import dev.anvil.gc.lease.LeaseLostException;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.metadata.v1.AdvanceLifecycleRequest;
import dev.anvil.metadata.v1.AdvanceLifecycleResponse;
import dev.anvil.metadata.v1.FeedCatalogueGrpc;
import dev.anvil.metadata.v1.LifecycleProgress;
import dev.anvil.metadata.v1.ScanCatalogueGrpc;
import dev.anvil.model.BucketId;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.testkit.FakeChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExpirationHandlerTest {
    private static final Instant NOW = Instant.parse("2026-11-20T00:00:00Z");
    private static final String FIFTY_DAYS = """
            <LifecycleConfiguration><Rule><ID>r</ID><Status>Enabled</Status><Prefix/>
            <Expiration><Days>50</Days></Expiration>
            <NoncurrentVersionExpiration><NoncurrentDays>50</NoncurrentDays></NoncurrentVersionExpiration>
            </Rule></LifecycleConfiguration>""";
    private static final Task TASK = LeasedTasks.of(TaskType.EXPIRE, "photos", NOW);

    /**
     * Returns two entries per page, so that every page boundary is tested. As in the catalogue, a page starts after a
     * version.
     */
    private static final class FakeContents implements LifecycleCatalogue {
        private static final int SMALL_PAGE = 2;

        private final List<ObjectSummary> versions = new ArrayList<>();
        private final List<UploadEntry> uploads = new ArrayList<>();
        private final List<String> gone = new ArrayList<>();
        private Optional<String> rules = Optional.empty();
        private final BucketId id = BucketId.create();
        private final List<String> events = new ArrayList<>();
        private final Map<String, Long> due = new HashMap<>();
        private LifecycleProgress progress = LifecycleProgress.getDefaultInstance();
        private int firstEvent;
        private int listed;
        private boolean locked;
        private final FakeChannel channel = new FakeChannel()
                .on(ScanCatalogueGrpc.getAdvanceLifecycleMethod(), this::advance)
                .on(FeedCatalogueGrpc.getOpenFeedMethod(), _ -> eventsFrom(events.size()))
                .on(
                        FeedCatalogueGrpc.getReadFeedMethod(),
                        request -> eventsFrom(Integer.parseInt(request.getCursor())));
        private Runnable afterDeletion = () -> {};

        private EventPage eventsFrom(int position) {
            if (position < firstEvent) {
                throw RefusalReason.CURSOR_EXPIRED.failure();
            }
            EventPage.Builder page = EventPage.newBuilder().setCursor(String.valueOf(events.size()));
            events.stream()
                    .skip(position)
                    .forEach(key -> page.addEventsBuilder().setKey(key));
            return page.build();
        }

        private AdvanceLifecycleResponse advance(AdvanceLifecycleRequest request) {
            progress = request.hasProgress() ? request.getProgress() : progress;
            due.putAll(request.getDueMillisMap());
            due.values().removeIf(millis -> millis == 0);
            return AdvanceLifecycleResponse.newBuilder()
                    .setProgress(progress)
                    .addAllDueKeys(due.entrySet().stream()
                            .filter(key -> key.getValue() <= request.getNowMillis())
                            .map(Map.Entry::getKey)
                            .toList())
                    .build();
        }

        void add(String key, int version, boolean latest, boolean marker, int daysAgo) {
            events.add(key);
            versions.add(new ObjectSummary(
                    new ObjectKey(key),
                    version(version),
                    latest,
                    marker,
                    marker ? 0 : 10,
                    marker ? null : new ETag("0".repeat(32)),
                    NOW.minus(Duration.ofDays(daysAgo)),
                    null,
                    List.of(),
                    false));
        }

        @Override
        public Optional<BucketLifecycle> find(String name) {
            return name.equals("photos") ? Optional.of(new BucketLifecycle(id, rules)) : Optional.empty();
        }

        @Override
        public VersionPage versions(BucketId bucket, String prefix, String afterKey, String afterVersion, int limit) {
            List<ObjectSummary> left = versions.stream()
                    .dropWhile(version -> version.key().value().compareTo(afterKey) < (afterVersion.isEmpty() ? 1 : 0))
                    .filter(version -> version.key().value().startsWith(prefix))
                    .toList();
            int marker = left.stream()
                    .map(version -> version.key().value() + version.version())
                    .toList()
                    .indexOf(afterKey + afterVersion);
            // If the version of the marker was deleted, all versions of its key are listed again.
            List<ObjectSummary> following = left.subList(marker + 1, left.size());
            List<ListEntry> page = List.copyOf(following.subList(0, Math.min(SMALL_PAGE, following.size())));
            listed += page.size();
            return following.size() <= SMALL_PAGE
                    ? new VersionPage(page, false, "", "")
                    : new VersionPage(
                            page,
                            true,
                            following.get(SMALL_PAGE - 1).key().value(),
                            following.get(SMALL_PAGE - 1).version().value());
        }

        @Override
        public UploadPage uploads(BucketId bucket, String prefix, String afterKey, String afterUpload) {
            return new UploadPage(uploads, false, "", "");
        }

        @Override
        public Map<String, String> tags(BucketId bucket, ObjectKey key, VersionId version) {
            return Map.of("of", key.value());
        }

        @Override
        public int delete(BucketId bucket, List<DeletionRequest> deletions) {
            if (locked) {
                return 0;
            }
            deletions.forEach(deletion -> {
                assertThat(deletion.preconditions().ifUnmodifiedSince()).isNotNull();
                VersionId id = deletion.version();
                versions.removeIf(version -> version.key().equals(deletion.key())
                        && (id == null ? version.latest() : version.version().equals(id)));
                events.add(deletion.key().value());
                gone.add(deletion.key() + (id == null ? "" : "@v" + Long.parseLong(id.value(), 16)));
            });
            afterDeletion.run();
            return deletions.size();
        }

        @Override
        public void abort(UploadRef upload) {
            gone.add("upload " + upload.id());
        }
    }

    private final FakeContents contents = new FakeContents();

    private static VersionId version(int number) {
        return new VersionId(String.format("%032x", number));
    }

    private void addUpload(String key, String id, Duration age) {
        contents.uploads.add(new Upload(
                new UploadId(id), new ObjectKey(key), NOW.minus(age), null, ObjectAttributes.NONE, null, false));
    }

    private TaskOutcome expire(String rules) throws InterruptedException {
        return expire(rules, NOW, NOW);
    }

    private TaskOutcome expire(String rules, Instant byWorker, Instant byQueue) throws InterruptedException {
        contents.rules = Optional.of("<LifecycleConfiguration><Rule><ID>r</ID><Status>Enabled</Status>" + rules
                + "</Rule></LifecycleConfiguration>");
        return handler(byWorker).handle(LeasedTasks.of(1, TaskType.EXPIRE, "photos", NOW, byQueue), () -> true);
    }

    private ExpirationHandler handler(Instant now) {
        return new ExpirationHandler(
                contents.channel,
                contents,
                new ExpirationSettings(Duration.ofHours(1), Duration.ZERO, Duration.ofDays(1), 20),
                () -> now);
    }

    @Test
    void currentVersionsExpire() throws InterruptedException {
        contents.add("a", 1, true, false, 5);
        contents.add("b", 1, true, false, 1);
        contents.add("c", 1, true, true, 5);
        contents.add("c", 0, false, false, 9);
        TaskOutcome outcome = expire("<Prefix/><Expiration><Days>3</Days></Expiration>");
        assertThat(contents.gone).containsExactly("a");
        assertThat(outcome).isInstanceOf(TaskOutcome.Postponed.class);
    }

    @Test
    void removedRuleStopsTheScan() throws InterruptedException {
        for (String key : List.of("a", "b", "c", "d")) {
            contents.add(key, 1, true, false, 5);
        }
        contents.afterDeletion = () -> contents.rules = Optional.empty();
        TaskOutcome outcome = expire("<Prefix/><Expiration><Days>3</Days></Expiration>");
        assertThat(contents.gone).containsExactly("a", "b");
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        TaskOutcome.Postponed.class,
                        postponed -> assertThat(postponed.delay()).isZero());
    }

    @Test
    void ageOfANoncurrentVersionStartsWithItsSuccessor() throws InterruptedException {
        contents.add("a", 4, true, false, 1);
        contents.add("a", 3, false, false, 5);
        contents.add("a", 2, false, true, 6);
        contents.add("a", 1, false, false, 9);
        expire("<Prefix/><NoncurrentVersionExpiration><NoncurrentDays>3</NoncurrentDays>"
                + "<NewerNoncurrentVersions>1</NewerNoncurrentVersions></NoncurrentVersionExpiration>");
        assertThat(contents.gone).containsExactly("a@v2", "a@v1");
    }

    @Test
    void countsKeptVersionsAgainAtANewPage() throws InterruptedException {
        contents.add("a", 9, true, false, 1);
        for (int version = 8; version > 0; version--) {
            contents.add("a", version, false, false, 20 - version);
        }
        expire("<Prefix/><NoncurrentVersionExpiration><NoncurrentDays>3</NoncurrentDays>"
                + "<NewerNoncurrentVersions>3</NewerNoncurrentVersions></NoncurrentVersionExpiration>");
        assertThat(contents.versions)
                .extracting(ObjectSummary::version)
                .containsExactly(version(9), version(8), version(7), version(6));
    }

    @Test
    void versionMustBeDueByBothClocks() throws InterruptedException {
        contents.add("a", 1, true, false, 5);
        addUpload("a", "u", Duration.ofDays(5));
        String rules = "<Prefix/><Expiration><Days>3</Days></Expiration>"
                + "<AbortIncompleteMultipartUpload><DaysAfterInitiation>3</DaysAfterInitiation>"
                + "</AbortIncompleteMultipartUpload>";
        Instant before = NOW.minus(Duration.ofDays(4));
        expire(rules, NOW, before);
        expire(rules, before, NOW);
        assertThat(contents.gone).isEmpty();
        expire(rules, NOW, NOW);
        assertThat(contents.gone).containsExactly("a", "upload u");
    }

    @Test
    void deleteMarkerWithoutOtherVersionsExpires() throws InterruptedException {
        contents.add("a", 2, true, true, 0);
        contents.add("a", 1, false, false, 1);
        contents.add("b", 1, true, true, 0);
        contents.add("c", 1, true, false, 9);
        contents.add("d", 1, true, true, 0);
        expire("<Prefix/><Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>");
        assertThat(contents.gone).containsExactly("b@v1", "d@v1");
    }

    @Test
    void rulesFilterByTagsAndSize() throws InterruptedException {
        contents.add("a", 1, true, false, 5);
        contents.add("b", 1, true, false, 5);
        expire("<Filter><And><Tag><Key>of</Key><Value>b</Value></Tag>"
                + "<ObjectSizeGreaterThan>9</ObjectSizeGreaterThan></And></Filter>"
                + "<Expiration><Days>1</Days></Expiration>");
        assertThat(contents.gone).containsExactly("b");
    }

    @Test
    void incompleteUploadsAreAborted() throws InterruptedException {
        addUpload("a", "old", Duration.ofDays(3));
        addUpload("a", "new", Duration.ofHours(3));
        expire("<Prefix/><AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation>"
                + "</AbortIncompleteMultipartUpload>");
        assertThat(contents.gone).containsExactly("upload old");
    }

    @Test
    void taskRepeatsUntilTheBucketIsDeleted() throws InterruptedException {
        assertThat(handler(NOW).handle(TASK, () -> true)).isInstanceOf(TaskOutcome.Postponed.class);
        assertThat(handler(NOW).handle(LeasedTasks.of(TaskType.EXPIRE, "gone", NOW), () -> true))
                .isInstanceOf(TaskOutcome.Done.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 200})
    void largeBucketReadsOnlyTheKeysThatAreDueOrHaveChanged(int others) throws InterruptedException {
        contents.add("a", 1, true, false, 48);
        contents.add("b", 2, true, true, 46);
        contents.add("b", 1, false, false, 47);
        beginToFollow(others);

        assertThat(versionsReadOnDay(1)).isZero();
        contents.add("restored", 1, true, false, 99);
        assertThat(versionsReadOnDay(2)).isEqualTo(2);
        assertThat(contents.gone).containsExactly("restored", "a");
        assertThat(versionsReadOnDay(4) + versionsReadOnDay(5)).isEqualTo(3);
        assertThat(contents.gone).endsWith("b@v1", "b@v2");
        assertThat(contents.due).isEmpty();

        assertThat(versionsReadOnDay(30)).as("the next scan").isEqualTo(others);
        assertThat(versionsReadOnDay(49)).isZero();
        assertThat(versionsReadOnDay(50)).isEqualTo(others);
        assertThat(contents.versions).isEmpty();
    }

    @Test
    void dueKeyIsEvaluatedAgainAndWaitsForItsLock() throws InterruptedException {
        contents.add("a", 1, true, false, 49);
        contents.add("b", 1, true, false, 49);
        beginToFollow(20);
        contents.versions.removeFirst();
        contents.add("a", 2, true, false, 0);
        contents.events.clear();

        contents.locked = true;
        assertThat(versionsReadOnDay(1)).isEqualTo(2);
        contents.locked = false;
        assertThat(versionsReadOnDay(2)).isOne();
        assertThat(contents.gone).containsExactly("b");
    }

    @Test
    void gapInTheFeedAndNewRulesCauseAScan() throws InterruptedException {
        beginToFollow(20);
        contents.add("z", 1, true, false, 99);
        contents.firstEvent = contents.events.size();
        assertThat(versionsReadOnDay(1)).isEqualTo(21);
        assertThat(contents.gone).containsExactly("z");

        expire("<Prefix/><Expiration><Date>2020-01-01T00:00:00Z</Date></Expiration>");
        assertThat(contents.versions).isEmpty();
    }

    @Test
    void interruptedScanContinuesWithTheKeyThatItHadBegun() throws InterruptedException {
        contents.add("a", 1, true, false, 99);
        contents.add("b", 1, true, false, 0);
        contents.add("c", 1, true, false, 0);
        contents.add("d", 2, true, true, 99);
        contents.add("d", 1, false, false, 99);
        contents.rules = Optional.of(FIFTY_DAYS);
        assertThatThrownBy(() -> handler(NOW).handle(TASK, () -> contents.listed <= 4))
                .isInstanceOf(LeaseLostException.class);

        assertThat(versionsReadOnDay(0)).isEqualTo(2);
        assertThat(contents.gone).containsExactly("a", "d@v1");
    }

    /** The first scan finds that the bucket is large. */
    private void beginToFollow(int others) throws InterruptedException {
        IntStream.range(100, 100 + others).forEach(key -> contents.add("other" + key, 1, true, false, 0));
        contents.rules = Optional.of(FIFTY_DAYS);
        assertThat(versionsReadOnDay(0) + versionsReadOnDay(0)).isEqualTo(2 * contents.versions.size());
    }

    private int versionsReadOnDay(int day) throws InterruptedException {
        Instant now = NOW.plus(Duration.ofDays(day));
        contents.listed = 0;
        handler(now).handle(LeasedTasks.of(1, TaskType.EXPIRE, "photos", NOW, now), () -> true);
        return contents.listed;
    }
}
