package dev.anvil.runtime.metric;

import static dev.anvil.runtime.metric.KnownMetric.Section.ALL_SERVICES;
import static dev.anvil.runtime.metric.KnownMetric.Section.CONSOLE;
import static dev.anvil.runtime.metric.KnownMetric.Section.GATEWAY;
import static dev.anvil.runtime.metric.KnownMetric.Section.MEMBERSHIP;
import static dev.anvil.runtime.metric.KnownMetric.Section.METADATA;
import static dev.anvil.runtime.metric.KnownMetric.Section.REDUNDANCY;
import static dev.anvil.runtime.metric.KnownMetric.Section.STORAGE;
import static dev.anvil.runtime.metric.KnownMetric.Section.WORKER;
import static dev.anvil.runtime.metric.KnownMetric.Type.COUNTER;
import static dev.anvil.runtime.metric.KnownMetric.Type.GAUGE;
import static dev.anvil.runtime.metric.KnownMetric.Type.HISTOGRAM;
import static dev.anvil.runtime.metric.KnownMetric.Type.TIMER;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every metric of Anvil, with its description in Markdown. The constants have the names that Prometheus shows, without
 * the prefix. The help texts of a scrape and the reference are generated from this table.
 */
public enum KnownMetric {
    FEED_WATCHERS(GATEWAY, GAUGE, """
            Requests that wait for events of a [change feed](../operations/change-feed.md). The durations of S3
            requests do not include this wait"""),
    S3_REQUESTS_SECONDS(GATEWAY, HISTOGRAM, """
            S3 requests, from the first byte of the request to the last byte of the response. `operation` is
            S3's name of the operation, `code` S3's error code; `-` if there is none. Health checks are not
            counted""", "operation", "status", "code"),
    S3_FIRST_BYTE_SECONDS(GATEWAY, HISTOGRAM, """
            S3 requests without a body, from their first byte to the first byte of the response. Does not
            depend on the speed of the client""", "operation"),
    S3_IGNORED_HEADERS_TOTAL(GATEWAY, COUNTER, """
            [Headers that had no
            effect](../s3-compatibility.md#headers-and-elements-that-anvil-does-not-know) on a successful
            request. The first 100 names in signed requests get a label of their own; further ones count as
            `other`""", "header"),
    EVENTS_SENT_TOTAL(GATEWAY, COUNTER, """
            [Events](../operations/notifications.md) that were sent to webhooks and brokers: `done`,
            `failed` or `refused`. Appears after the first occurrence""", "target", "outcome"),
    ACCESS_LOG_LOST_BYTES_TOTAL(GATEWAY, COUNTER, """
            [Bucket access logs](../operations/access-logs.md) that could not be stored"""),
    REPLICATION_VERSIONS_TOTAL(GATEWAY, COUNTER, """
            Attempts to [copy a version to another store](../operations/replication.md). Appears after the
            first occurrence""", "outcome"),
    S3_REQUESTS_ACTIVE(GATEWAY, GAUGE, "S3 requests and gRPC transfers in progress"),
    S3_REQUESTS_WAITING(GATEWAY, GAUGE, """
            Requests that are queued because the gateway is at its limit. They wait for up to ten seconds"""),
    S3_REQUESTS_PARKED(GATEWAY, GAUGE, "Uploads and downloads that wait for their slow clients without a permit"),
    S3_REQUESTS_LIMIT(GATEWAY, GAUGE, "The maximum number of concurrent requests (`ANVIL_MAX_REQUESTS`)"),
    S3_RECEIVED_BYTES_TOTAL(GATEWAY, COUNTER, "Request bodies that were read to the end", "operation"),
    S3_SENT_BYTES_TOTAL(GATEWAY, COUNTER, "Response bodies", "operation"),
    GRPC_RECEIVED_BYTES_TOTAL(GATEWAY, COUNTER, """
            Bytes of gRPC messages from clients. `operation` is the method""", "operation"),
    GRPC_SENT_BYTES_TOTAL(GATEWAY, COUNTER, "Bytes of gRPC messages to clients", "operation"),
    BLOB_READS_DEGRADED_TOTAL(GATEWAY, COUNTER, "Reads that had to reconstruct data"),
    BLOB_READS_HEDGED_TOTAL(GATEWAY, COUNTER, "Shards that were read because others were slow"),
    BLOB_READS_UNREADABLE_TOTAL(GATEWAY, COUNTER, "Reads that failed because too few shards were available"),
    BLOB_WRITES_MISSING_TOTAL(GATEWAY, COUNTER, "Shards that could not be written and must be repaired"),
    BLOB_WRITES_REPEATED_TOTAL(GATEWAY, COUNTER, """
            Blobs that were written again, because drives failed, refused a shard or hung during the write"""),
    BLOB_DAMAGES_TOTAL(GATEWAY, COUNTER, "Shards that were not available to a read", "failure"),
    SHARD_TRANSFERS_TOTAL(GATEWAY, COUNTER, """
            Reads and writes of long shards on other nodes, by `socket` or by `grpc`""", "way"),
    SHARD_SOCKETS_BLOCKED(GATEWAY, GAUGE, """
            Storage nodes that answer gRPC, but whose [sockets](../adr/0078-long-shards-use-sockets.md) fail"""),
    CACHE_LOOKUPS_TOTAL(GATEWAY, COUNTER, """
            Look-ups in the [caches](../operations/settings.md#caches) `credentials`, `roles`, `buckets` and
            `shared` (Redis). `hit`; `miss`: the entry was missing or old; `stale`: an old entry was used,
            because the metadata service did not answer; `unavailable`: Redis did not answer""", "cache", "result"),
    CODER(GATEWAY, GAUGE, """
            Always 1. The label is the implementation of erasure coding in use: `isa-l` or `java`""", "coder"),
    REDUNDANCY_KNOWN(REDUNDANCY, GAUGE, """
            1 if the redundancy is known; 0 while a database does not answer or there are no drives"""),
    REDUNDANCY_SURVIVES(REDUNDANCY, GAUGE, """
            How many disks, nodes or zones may fail now. `domain` is `disk`, `node` or `zone`. `part` is
            `store`, or `objects` to leave out the catalogue""", "part", "domain"),
    REDUNDANCY_DEGRADED_OBJECTS(REDUNDANCY, GAUGE, "Objects that lack a shard"),
    REDUNDANCY_DEGRADED_BYTES(REDUNDANCY, GAUGE, "The size of the degraded objects"),
    REDUNDANCY_UNREADABLE_OBJECTS(REDUNDANCY, GAUGE, "Degraded objects that have too few shards to be read"),
    REPAIR_REMAINING_OBJECTS(REDUNDANCY, GAUGE, "Degraded objects that are being repaired"),
    REPAIR_REMAINING_SECONDS(REDUNDANCY, GAUGE, "The expected time until the repair ends; 0 without an estimate"),
    CATALOGUE_PRIMARY(REDUNDANCY, GAUGE, """
            1 for the node that has the primary, or for the address of your own PostgreSQL""", "host"),
    CATALOGUE_SIZE_BYTES(REDUNDANCY, GAUGE, "The size of both databases"),
    CATALOGUE_STANDBYS(REDUNDANCY, GAUGE, "The lowest number of synchronous standbys of any database"),
    CATALOGUE_STANDBYS_MISSING(REDUNDANCY, GAUGE, """
            The number of standbys that are missing. Your own PostgreSQL should have at least one"""),
    CATALOGUE_LAG_BYTES(REDUNDANCY, GAUGE, "The log that the slowest standby has not applied yet"),
    CATALOGUE_CLOCK_DIFFERENCE_SECONDS(REDUNDANCY, GAUGE, """
            The largest difference between the clocks of the primary and of another
            [member](../operations/availability.md#three-nodes). It is accurate to a few seconds"""),
    BACKUP_AGE_SECONDS(REDUNDANCY, GAUGE, "The age of the newest complete [backup](../operations/backup.md)"),
    BACKUP_FAILING(REDUNDANCY, GAUGE, """
            1 if the last attempt has failed or found damage, or the last backup is older than two intervals of the
            schedule"""),
    STORAGE_DRIVE_SHARDS(STORAGE, GAUGE, "Sealed shards", "drive"),
    STORAGE_DRIVE_LIVE_BYTES(STORAGE, GAUGE, "The size of all sealed shards", "drive"),
    STORAGE_DRIVE_USED_BYTES(STORAGE, GAUGE, "The size of all segments", "drive"),
    STORAGE_DRIVE_USABLE_BYTES(STORAGE, GAUGE, """
            Free space above the reserve. It is divided among drives on one file system, so the sum is
            correct""", "drive"),
    STORAGE_DRIVE_INDEX_BYTES(STORAGE, GAUGE, "The size of the index on the disk", "drive"),
    STORAGE_DRIVE_SEGMENTS(STORAGE, GAUGE, "Segment files", "drive"),
    STORAGE_DRIVE_DELETION_RECORDS(STORAGE, GAUGE, "Records of deleted shards that the drive still keeps", "drive"),
    STORAGE_DRIVE_LOADED_RATIO(STORAGE, GAUGE, """
            The progress of a drive that is [loading](../operations/drives.md#a-drive-that-is-loading); 1 once it is
            open""", "drive"),
    STORAGE_DRIVE_CORRUPTIONS_TOTAL(STORAGE, COUNTER, "Corrupt records found since the start", "drive"),
    STORAGE_DRIVE_QUARANTINED(STORAGE, GAUGE, "Damaged shards that are not deleted yet", "drive"),
    STORAGE_DRIVE_SCRUBBED_BYTES_TOTAL(
            STORAGE, COUNTER, "Bytes verified by the scrub since the drive was opened", "drive"),
    STORAGE_DRIVE_SCRUBBED_TIMESTAMP_SECONDS(STORAGE, GAUGE, """
            The end of the last complete scrub, in Unix seconds; 0 if there was none""", "drive"),
    STORAGE_DRIVE_WIPED_TIMESTAMP_SECONDS(STORAGE, GAUGE, """
            Shards that were deleted before this time, in Unix seconds, have [left the
            files](../operations/history.md#when-the-bytes-leave-the-drives) of the drive; 0 until the first
            pass after a start is complete""", "drive"),
    STORAGE_DRIVE_LATENCY_SECONDS(STORAGE, GAUGE, """
            The average time of the latest reads and writes of clients on the drive's file system""", "drive"),
    STORAGE_DRIVE_QUEUE(STORAGE, GAUGE, "Calls that are waiting for the drive's file system", "drive"),
    STORAGE_DRIVE_SLOW(STORAGE, GAUGE, """
            1 while the disk is [much slower than its peers](../operations/drives.md#a-slow-disk)""", "drive"),
    STORAGE_DRIVE_FAILED(STORAGE, GAUGE, """
            1 after an I/O error, or if the drive cannot be opened. Nothing is written to it then""", "drive"),
    STORAGE_SMALL_READS_TOTAL(STORAGE, COUNTER, """
            Reads of small units that other nodes have sent on a shared stream. They are not among the gRPC calls"""),
    MEMBERSHIP_SERVICES(MEMBERSHIP, GAUGE, """
            Services by role and state, as this peer sees them. `lost`: a storage node that did not return
            and still has shards ([when nodes fail](../operations/scaling.md#when-nodes-fail))""", "role", "state"),
    MEMBERSHIP_STREAMS(MEMBERSHIP, GAUGE, "Services that are registered at this peer"),
    MEMBERSHIP_REFUSALS_TOTAL(MEMBERSHIP, COUNTER, """
            Refused registrations. Appears after the first occurrence""", "reason"),
    CLUSTER_PEERS(MEMBERSHIP, GAUGE, "Peers by state, as this peer sees them, including itself", "state"),
    CLUSTER_CONNECTIONS(MEMBERSHIP, GAUGE, "Other peers to which this one is connected"),
    CLUSTER_CONVERGENCE_AGE_SECONDS(MEMBERSHIP, GAUGE, """
            The age of the oldest heartbeat among the peers that are considered available. With more than 32
            peers it grows with the cluster, up to 90 seconds"""),
    CLUSTER_UNREACHABLE_ADDRESSES(MEMBERSHIP, GAUGE, """
            Addresses of this node and its drives that no other peer reaches"""),
    CLUSTER_JOINS_TOTAL(MEMBERSHIP, COUNTER, "Peers that joined or returned"),
    CLUSTER_LEAVES_TOTAL(MEMBERSHIP, COUNTER, "Peers that went down"),
    CLUSTER_GOSSIP_TOTAL(MEMBERSHIP, COUNTER, "Gossip messages by result", "event"),
    CLUSTER_MESSAGES_DROPPED_TOTAL(MEMBERSHIP, COUNTER, """
            Messages of other peers that were ignored. `replayed` is normal; `signature`, `claimed_twice`,
            `stale` and `future` are logged""", "reason"),
    CLUSTER_PING_SECONDS(MEMBERSHIP, HISTOGRAM, "Round trips to other peers"),
    TASKS_QUEUED(METADATA, GAUGE, "Tasks in the queue", "type", "state"),
    TASKS_OVERDUE_SECONDS(METADATA, GAUGE, "How long the oldest task has been overdue", "type", "state"),
    DELETIONS_HALTED(METADATA, GAUGE, "1 while the deletion of shards is halted after a restore or a recovery"),
    OUTBOX_ENTRIES(METADATA, GAUGE, """
            Entries of the region's outbox that are not in the task queue yet. NaN while the regional database
            is down"""),
    REPLICATION_LAG_SECONDS(METADATA, GAUGE, """
            The age of the oldest version that is still to be [copied to another
            store](../operations/replication.md)"""),
    EVENTS_LAG_SECONDS(METADATA, GAUGE, """
            The age of the oldest event that waits for a [target of
            notifications](../operations/notifications.md#when-a-target-fails)""", "target"),
    EVENTS_WAITING(METADATA, GAUGE, """
            Events that wait for a target, including those that turn out to match no rule""", "target"),
    EVENTS_REFUSED(METADATA, GAUGE, """
            The refused events that can be sent again, up to 10,000 for each bucket""", "target"),
    EVENTS_EXPIRED(METADATA, GAUGE, "The events that left the change feed before they were sent", "target"),
    TENANT_USAGE_BYTES(METADATA, GAUGE, "The size of all versions of a tenant, for the 500 largest tenants", "tenant"),
    TENANT_OBJECTS(METADATA, GAUGE, "The number of objects, for the 500 largest tenants", "tenant"),
    BUCKET_USAGE_BYTES(METADATA, GAUGE, """
            The size of all versions in a bucket, for the 100 largest buckets""", "tenant", "bucket"),
    BUCKET_OBJECTS(METADATA, GAUGE, "The number of objects, for the 100 largest buckets", "tenant", "bucket"),
    TENANT_HISTORY_BYTES(METADATA, GAUGE, """
            The size of the deleted and overwritten objects that a tenant keeps, for the 500 largest tenants""", "tenant"),
    BUCKET_MASS_DELETION_OBJECTS(METADATA, GAUGE, """
            The objects that a [mass deletion](../operations/monitoring.md#anvilmassdeletion) has deleted or
            overwritten. It is reported only for as long as that can be undone""", "tenant", "bucket", "undo_at", "author"),
    DATABASE_FULL(METADATA, GAUGE, """
            1 while additions are refused, because the file system of a database is [nearly
            full](../operations/availability.md#when-the-disk-of-postgresql-is-full)"""),
    DATABASE_FREE_BYTES(METADATA, GAUGE, """
            Free space of the file system with PostgreSQL's data. Only exists if `anvil up` runs PostgreSQL.
            Monitor the disk of your own PostgreSQL yourself"""),
    REPAIR_SHARDS_TOTAL(WORKER, COUNTER, "Repaired shards"),
    REBALANCE_WRITTEN_BYTES_TOTAL(WORKER, COUNTER, """
            Shards that [rebalancing](../operations/scaling.md#existing-objects) has written: `move` to
            another drive, or `rewrite` with another scheme. Includes drains""", "kind"),
    REBALANCE_FAILURES_TOTAL(WORKER, COUNTER, "Attempts to move or rewrite a blob that have failed"),
    REBALANCE_REMAINING_BYTES(WORKER, GAUGE, """
            The estimated bytes that the current pass still has to write. All workers report the value of
            the region"""),
    REBALANCE_PAUSED(WORKER, GAUGE, "1 if an administrator has paused the rebalancing"),
    TASKS_RUNNING(WORKER, GAUGE, "Tasks in progress"),
    TASKS_SECONDS(WORKER, TIMER, """
            The duration of finished tasks. Each task in a batch is recorded with the duration of the whole
            batch. Appears after the first occurrence""", "type", "outcome"),
    TASKS_AGE_SECONDS(WORKER, TIMER, "The age of tasks when they were finished", "type"),
    CONSOLE_HEAP_USED_BYTES(CONSOLE, GAUGE, "The heap of the console's process"),
    CONSOLE_HEAP_LIMIT_BYTES(CONSOLE, GAUGE, "The maximum heap of the console's process"),
    CONSOLE_REQUESTS_TOTAL(CONSOLE, COUNTER, "Requests from browsers since the console last started"),
    MEMORY_ACCOUNT_USED_BYTES(ALL_SERVICES, GAUGE, """
            Memory that is kept for clients, by [account](../operations/security.md#memory). `anvil status
            --verbose` shows the same""", "account", "area"),
    MEMORY_ACCOUNT_LIMIT_BYTES(ALL_SERVICES, GAUGE, "The limit of a memory account", "account", "area"),
    BACKGROUND_TASK_FAILING(ALL_SERVICES, GAUGE, """
            1 if the last run of a background task failed. `anvil status --verbose` shows the reason""", "task"),
    BACKGROUND_TASK_RUN_AGE_SECONDS(ALL_SERVICES, GAUGE, """
            How long the current run of a background task has lasted. 0 during a pause, and for a task that listens""", "task"),
    BACKGROUND_TASK_RUNS_TOTAL(ALL_SERVICES, COUNTER, "Runs of a background task", "task"),
    BACKGROUND_TASK_STUCK(
            ALL_SERVICES, GAUGE, "1 if a background task hangs, or has been failing for a minute", "task");

    /** The tables of the reference. */
    public enum Section {
        GATEWAY,
        REDUNDANCY,
        STORAGE,
        MEMBERSHIP,
        METADATA,
        WORKER,
        CONSOLE,
        ALL_SERVICES
    }

    public enum Type {
        COUNTER,
        GAUGE,
        TIMER,
        HISTOGRAM
    }

    private static final Pattern LINK = Pattern.compile("\\[([^]]+)]\\([^)]+\\)");
    private static final Map<String, KnownMetric> BY_PROMETHEUS_NAME =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(KnownMetric::prometheusName, metric -> metric));

    private final Section section;
    private final Type type;
    private final String meaning;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> labels;

    KnownMetric(Section section, Type type, String meaning, String... labels) {
        this.section = section;
        this.type = type;
        this.meaning = meaning.replace('\n', ' ');
        this.labels = List.of(labels);
    }

    /** Finds a metric by its name in Micrometer, to which Prometheus adds the unit and {@code _total}. */
    public static Optional<KnownMetric> ofMeter(String name) {
        String base = name.replace('.', '_');
        return Stream.of("", "_bytes", "_seconds", "_total", "_bytes_total")
                .map(suffix -> BY_PROMETHEUS_NAME.get(base + suffix))
                .filter(Objects::nonNull)
                .findFirst();
    }

    public String prometheusName() {
        return "anvil_" + name().toLowerCase(Locale.ROOT);
    }

    public Section section() {
        return section;
    }

    public Type type() {
        return type;
    }

    public List<String> labels() {
        return labels;
    }

    public String meaning() {
        return meaning;
    }

    /** Returns the meaning as plain text. */
    public String help() {
        return LINK.matcher(meaning).replaceAll("$1").replace("`", "");
    }
}
