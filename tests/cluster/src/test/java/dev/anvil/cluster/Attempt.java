package dev.anvil.cluster;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** A request that changes properties of a version, or of a bucket, and the time in which this may have happened. */
final class Attempt {
    /** The value of properties that do not exist, and the content of versions that do not exist. */
    static final String ABSENT = "absent";

    /** Any value is possible, because it depends on something else, such as a default of the bucket. */
    static final String ANY = "any";

    static final String CONTENT = "content";
    static final String DELETE_MARKER = "delete marker";
    static final String TAGS = "tags";
    static final String LEGAL_HOLD = "legal hold";
    static final String RETENTION = "retention";
    static final String ACL = "acl";

    /** The content of buckets and snapshots that exist. */
    static final String EXISTS = "exists";

    /** Marks a purge, which deletes all versions of its key. */
    static final String PURGE = "purge";

    /** The id of all versions from a time without versioning. */
    static final String NULL_VERSION = "null";

    private static final String UNKNOWN_VERSION = "unknown";
    private static final long NEVER = Long.MAX_VALUE;

    /** In nanoseconds. The times of versions have milliseconds. */
    private static final long CLOCK_ERROR = 2_000_000;

    enum Outcome {
        DONE,
        REFUSED,
        /** The request may have an effect, also at any later time. */
        UNKNOWN
    }

    /** A version of an object or, with an empty key, a bucket or one of its snapshots. */
    record Target(String bucket, String key, String version) {
        static Target bucket(String name) {
            return new Target(name, "", "");
        }

        static Target snapshot(String bucket, String name) {
            return new Target(bucket, "", name);
        }

        boolean isBucket() {
            return key.isEmpty() && version.isEmpty();
        }

        boolean isSnapshot() {
            return key.isEmpty() && !version.isEmpty();
        }

        static Target unknownVersion(String bucket, String key) {
            return new Target(bucket, key, UNKNOWN_VERSION);
        }

        Target withVersion(String id) {
            return new Target(bucket, key, id);
        }

        boolean isKnown() {
            return !version.equals(UNKNOWN_VERSION);
        }

        /** Long keys would make the messages unreadable. */
        @Override
        public String toString() {
            return "%s/%.20s (version %s)".formatted(bucket, key, version);
        }
    }

    private final long number;
    private final String site;
    private final Map<String, String> values = new ConcurrentHashMap<>();
    private final LongSupplier clock;
    private volatile long began;
    private volatile long ended = NEVER;
    private volatile Outcome outcome = Outcome.UNKNOWN;
    private volatile Target target;
    private volatile boolean bypassesGovernance;
    private boolean forgotten;

    /** @param clock returns nanoseconds */
    Attempt(long number, String site, Target target, LongSupplier clock) {
        this.number = number;
        this.site = site;
        this.target = target;
        this.clock = clock;
        this.began = clock.getAsLong();
    }

    Attempt with(String property, String value) {
        values.put(property, value);
        return this;
    }

    Attempt bypassingGovernance() {
        bypassesGovernance = true;
        return this;
    }

    synchronized void end(Outcome how) {
        outcome = forgotten && how == Outcome.DONE ? Outcome.UNKNOWN : how;
        ended = outcome == Outcome.UNKNOWN ? NEVER : clock.getAsLong();
    }

    /** The request has ended, and may have had a part of its effect. */
    synchronized void endPartly() {
        ended = forgotten ? NEVER : clock.getAsLong();
        outcome = Outcome.UNKNOWN;
    }

    /** Returns the deletion of one version by this purge. */
    Attempt deletionOf(Target version, boolean certain) {
        Attempt deletion = new Attempt(number, site, version, () -> began);
        deletion.ended = ended;
        deletion.outcome = certain ? outcome : Outcome.UNKNOWN;
        return deletion.with(CONTENT, ABSENT).with(PURGE, ANY);
    }

    /**
     * Other attempts may have the same content, so it is unknown which version belongs to which of them.
     *
     * @param firstBegan when the first of the others began. The version that this attempt is given may be that old
     */
    void makeAmbiguous(long firstBegan) {
        began = Math.min(began, firstBegan);
        forget();
        values.replaceAll((property, value) -> property.equals(CONTENT) ? value : ANY);
    }

    void concerns(String version) {
        target = target.withVersion(version);
    }

    /** The request had an effect, as the state of a site shows, but it is unknown when. */
    void find(String version) {
        concerns(version);
        outcome = Outcome.DONE;
    }

    /** The effect may be lost, because a database was restored. This also holds for an answer that arrives later. */
    synchronized void forget() {
        forgotten = true;
        if (outcome == Outcome.DONE) {
            end(Outcome.UNKNOWN);
        }
    }

    long number() {
        return number;
    }

    String site() {
        return site;
    }

    Target target() {
        return target;
    }

    Map<String, String> values() {
        return values;
    }

    String value(String property) {
        return values.getOrDefault(property, ABSENT);
    }

    Outcome outcome() {
        return outcome;
    }

    long began() {
        return began;
    }

    long ended() {
        return ended;
    }

    boolean isDeletionOfVersion() {
        return value(CONTENT).equals(ABSENT) && values.containsKey(CONTENT);
    }

    boolean isCreationOfVersion() {
        return !target.key().isEmpty() && !value(CONTENT).equals(ABSENT);
    }

    boolean isPurge() {
        return values.containsKey(PURGE);
    }

    boolean mayBypassGovernance() {
        return bypassesGovernance;
    }

    /** Returns whether this attempt had ended when the other one began. */
    boolean isBefore(Attempt other) {
        return ended < NEVER && ended + CLOCK_ERROR < other.began;
    }

    @Override
    public String toString() {
        return "#" + number + " at " + site + " " + values + " of " + target + ": " + outcome;
    }
}
