package dev.anvil.metadata.feed;

import dev.anvil.admin.v1.EventTargetStatus;
import dev.anvil.admin.v1.RefusedEvent;
import dev.anvil.api.v1.Event;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.v1.DeliveryLease;
import dev.anvil.metadata.v1.EventDelivery;
import dev.anvil.metadata.v1.ReportDeliveryRequest;
import dev.anvil.metadata.v1.ReportDeliveryRequest.Settled;
import dev.anvil.model.BucketId;
import dev.anvil.runtime.failure.RefusalReason;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The positions of the targets of notifications in the change feeds. {@code R__events.sql} has the rules. */
@RegionalComponent
public final class SubscriptionStore {
    public static final int MAX_RESENT = 100_000;

    private static final int EVENTS_PER_DELIVERY = 200;
    private static final int MAX_COUNTED = 10_000;
    private static final int MAX_TARGETS = 1_000;
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    private final RegionalDatabase database;
    private final FeedStore feeds;

    private record Leased(BucketId bucket, long position, EventDelivery withoutEvents) {}

    public SubscriptionStore(RegionalDatabase database, FeedStore feeds) {
        this.database = database;
        this.feeds = feeds;
    }

    public Optional<EventDelivery> lease(LongPoll poll) throws InterruptedException {
        return poll.poll(this::lease, pause -> LongPoll.shorter(pause, LONGEST_PAUSE)).stream()
                .findFirst()
                .map(this::delivery);
    }

    private List<Leased> lease() {
        return database.list(
                (row, _) -> new Leased(
                        new BucketId(row.getObject("bucket_id", UUID.class)),
                        row.getLong("position"),
                        EventDelivery.newBuilder()
                                .setLease(DeliveryLease.newBuilder()
                                        .setBucketId(row.getString("bucket_id"))
                                        .setTarget(row.getString("target"))
                                        .setToken(row.getString("lease")))
                                .setBucket(row.getString("name"))
                                .setNotifications(row.getString("notifications"))
                                .setSequencerBase(row.getLong("sequencer_base"))
                                .setFailures(row.getInt("failures"))
                                .build()),
                """
                select s.*, b.name, b.notifications from lease_subscription(?::interval) s, lateral (
                    select name, notifications from bucket
                    where bucket_id = s.bucket_id and notifications is not null limit 1) as b""",
                SqlValues.interval(Feeds.DELIVERY_LEASE));
    }

    /** Events that are sent again come before new ones. The delivery is empty if its events have just expired. */
    private EventDelivery delivery(Leased leased) {
        EventDelivery delivery = leased.withoutEvents();
        List<Event> events = database.list(
                (row, _) -> feeds.event(row),
                """
                select position as feed_position, stamp_at(bucket_id, position) as stamp, (event).*
                from refused_event join feed_event using (bucket_id, position)
                where bucket_id = ? and target = ? and resend order by position limit ?""",
                leased.bucket().value(),
                delivery.getLease().getTarget(),
                EVENTS_PER_DELIVERY);
        if (events.isEmpty()) {
            events = feeds.readAfter(leased.bucket(), leased.position(), EVENTS_PER_DELIVERY)
                    .getEventsList();
        }
        // The rules of the lease are older than the events, and would skip those that a new rule asks for.
        String rules = database.value(
                String.class,
                "select coalesce((select notifications from bucket where bucket_id = ?), ?)",
                leased.bucket().value(),
                delivery.getNotifications());
        return delivery.toBuilder().setNotifications(rules).addAllEvents(events).build();
    }

    public void report(ReportDeliveryRequest report) {
        database.call(
                "select report_delivery(?, ?, ?, ?, ?, ?)",
                UUID.fromString(report.getLease().getBucketId()),
                report.getLease().getTarget(),
                UUID.fromString(report.getLease().getToken()),
                report.getSettledList().stream().mapToLong(Settled::getPosition).toArray(),
                report.getSettledList().stream()
                        .map(event -> storable(event.getRefusal()))
                        .toArray(String[]::new),
                storable(report.getProblem()));
    }

    /** The text may come from a target, and PostgreSQL cannot store this character. */
    private static String storable(String text) {
        return text.replace('\0', ' ');
    }

    public List<EventTargetStatus> targets() {
        return database.list(
                (row, _) -> EventTargetStatus.newBuilder()
                        .setTarget(row.getString("target"))
                        .setBuckets(row.getLong("buckets"))
                        .setWaiting(row.getLong("waiting"))
                        .setLagSeconds(row.getLong("lag"))
                        .setRefused(row.getLong("refused"))
                        .setExpired(row.getLong("expired"))
                        .setProblem(row.getString("problem"))
                        .build(),
                """
                select target, count(*) as buckets, max(problem) as problem, sum(refused) as refused,
                    sum(greatest(feed_end(bucket_id) - reached, 0) + resent) as waiting,
                    greatest(extract(epoch from now() - min(waiting_since(bucket_id, reached))), 0)::bigint as lag,
                    sum(expired + reached - s.position) as expired
                from subscription s join feed f using (bucket_id), greatest(s.position, f.tail) as reached, lateral (
                    select count(*) filter (where not resend) as refused, count(*) filter (where resend) as resent
                    from (select resend from refused_event r
                        where r.bucket_id = s.bucket_id and r.target = s.target and r.position > f.tail
                        order by r.position limit ?) as counted) as refusals
                group by target order by target limit ?""",
                MAX_COUNTED,
                MAX_TARGETS);
    }

    /** Returns the newest refusals of the first buckets. An empty name of a bucket means all of them. */
    public List<RefusedEvent> refusals(String target, String bucket, int limit) {
        List<RefusedEvent> refusals = new ArrayList<>();
        for (Iterator<UUID> buckets = bucketsWithRefusals(target, bucket).iterator();
                buckets.hasNext() && refusals.size() < limit; ) {
            refusals.addAll(database.list(this::refusedEvent, """
                    select name, reason, position as feed_position, stamp_at(bucket_id, position) as stamp, (event).*
                    from refused_event join feed_event using (bucket_id, position) join bucket using (bucket_id)
                    where bucket_id = ? and target = ? and not resend order by position desc limit ?""", buckets.next(), target, limit - refusals.size()));
        }
        return refusals;
    }

    private RefusedEvent refusedEvent(ResultSet row, int index) throws SQLException {
        Event event = feeds.event(row);
        return RefusedEvent.newBuilder()
                .setBucket(row.getString("name"))
                .setKey(event.getKey())
                .setVersionId(event.getVersion().getId())
                .setType(Feeds.s3Name(event))
                .setOccurredMillis(MessageColumns.millis(row, "occurred"))
                .setReason(row.getString("reason"))
                .build();
    }

    /** Lets up to {@link #MAX_RESENT} of the oldest refused events be sent again, and returns their number. */
    public int resend(String target, String bucket) {
        UUID[] buckets = bucketsWithRefusals(target, bucket).toArray(UUID[]::new);
        return database.statement(
                jdbc -> jdbc.sql("""
                        update refused_event set resend = true where ctid = any (array(
                            select r.ctid from refused_event r join feed using (bucket_id)
                            where bucket_id = any (?) and target = ? and position > tail and not resend
                            order by bucket_id, position limit ?))""").params(buckets, target, MAX_RESENT).update());
    }

    /** Refuses names that match no subscription, so that a mistake does not look like an empty result. */
    private List<UUID> bucketsWithRefusals(String target, String bucket) {
        String subscriptions =
                " from subscription s join bucket using (bucket_id) where target = ? and ? in ('', name)";
        if (!database.value(
                Boolean.class, "select exists (select" + subscriptions + ")", storable(target), storable(bucket))) {
            throw RefusalReason.NOT_FOUND.failure("no bucket " + (bucket.isEmpty() ? "" : "'" + bucket + "' ")
                    + "in this region sends events to '" + target + "': see `anvil admin events status`");
        }
        return database.list(
                (row, _) -> row.getObject(1, UUID.class),
                "select bucket_id" + subscriptions
                        + " and exists (select from refused_event r"
                        + " where r.bucket_id = s.bucket_id and r.target = s.target) order by name",
                target,
                bucket);
    }
}
