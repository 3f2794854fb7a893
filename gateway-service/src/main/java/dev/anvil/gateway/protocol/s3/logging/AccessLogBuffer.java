package dev.anvil.gateway.protocol.s3.logging;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.model.BucketId;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;

/** The records of a bucket that were not stored yet. Thread-safe. */
final class AccessLogBuffer {
    /** @param day the day of the requests, so that each log object contains those of one day */
    record Id(BucketId source, BucketLoggingTarget rule, LocalDate day) {}

    /** The first objects are stored soon, so that one sees that logging works. */
    private static final int QUICK_OBJECTS = 10;

    private static final Duration QUICK_INTERVAL = Duration.ofSeconds(4);
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final int MAX_OBJECT_BYTES = 1 << 20;

    private final Id id;
    private final Bucket source;
    private ByteArrayOutputStream records = new ByteArrayOutputStream();
    private Instant oldestRecord = Instant.MAX;
    private Instant lastRecord = Instant.MIN;
    private int storedObjects;

    AccessLogBuffer(Id id, Bucket source) {
        this.id = id;
        this.source = source;
    }

    Id id() {
        return id;
    }

    Bucket source() {
        return source;
    }

    synchronized void add(byte[] record, Instant now) {
        if (records.size() == 0) {
            oldestRecord = now;
        }
        lastRecord = now;
        records.writeBytes(record);
    }

    synchronized byte[] records() {
        return records.toByteArray();
    }

    /** Removes the oldest records, which were stored or cannot be stored. */
    synchronized void remove(int bytes, Instant now) {
        byte[] all = records.toByteArray();
        // A cleared stream would keep its memory.
        records = new ByteArrayOutputStream();
        records.write(all, bytes, all.length - bytes);
        oldestRecord = now;
        storedObjects++;
    }

    synchronized boolean isDue(Instant now) {
        Duration interval = storedObjects < QUICK_OBJECTS ? QUICK_INTERVAL : INTERVAL;
        return records.size() >= MAX_OBJECT_BYTES || records.size() > 0 && !now.isBefore(oldestRecord.plus(interval));
    }

    synchronized boolean isUnused(Instant now) {
        return records.size() == 0 && now.isAfter(lastRecord.plus(INTERVAL));
    }
}
