package dev.anvil.gateway.protocol.s3.logging;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.ParsedSettings;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.s3.error.S3ErrorCode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Collects the records of requests for buckets with logging, until {@link AccessLogDelivery} stores them. */
@Component
public final class AccessLogCollector {
    /** A tenant can use this part of the memory. */
    private static final int TENANT_DIVISOR = 4;

    /** Records are copied to be stored. */
    private static final int COPIES = 2;

    /**
     * What the client received.
     *
     * @param errorCode {@code -} if there was none
     * @param protocol such as {@code HTTP/1.1}
     */
    public record Outcome(
            int status, String errorCode, long sentBytes, long nanos, long nanosToFirstByte, String protocol) {}

    private final RegionName region;
    private final InstantSource clock;
    private final ParsedSettings<Optional<BucketLoggingTarget>> rules = new ParsedSettings<>(BucketLoggingTarget::of);
    private final Map<AccessLogBuffer.Id, AccessLogBuffer> logs = new ConcurrentHashMap<>();
    /** Beyond its limit, records are lost, because requests must not wait for their logs. */
    private final MemoryAccount memory;

    private final Map<TenantId, Integer> bytesOfTenants = new ConcurrentHashMap<>();
    private final LongAdder lostBytes = new LongAdder();

    public AccessLogCollector(RegionName region, InstantSource clock, MemoryBudget budget) {
        this.memory = budget.openShare("access-logs", MemoryArea.HEAP, 2);
        this.region = region;
        this.clock = clock;
    }

    /** Adds the record of a request if its bucket has logging. */
    public void add(S3Request request, S3Response response, Outcome outcome) {
        // Only existing buckets have a log.
        Bucket bucket = switch (request) {
            case S3Request.OfBucket target -> target.bucket();
            case S3Request.OfObject target -> target.bucket();
            case S3Request.OfAccount _, S3Request.OfNewBucket _ -> null;
        };
        if (bucket != null) {
            add(bucket, request.context(), () -> AccessLogRecordFormat.ofRequest(request, bucket, response, outcome));
        }
    }

    /**
     * Adds the record of one object of a DeleteObjects request.
     *
     * @param error null if it was deleted
     */
    public void addDeletion(
            S3Request.OfBucket request, ObjectKey key, @Nullable VersionId version, @Nullable S3ErrorCode error) {
        add(request.bucket(), request.context(), () -> AccessLogRecordFormat.ofDeletion(request, key, version, error));
    }

    private void add(Bucket bucket, S3RequestContext context, Supplier<String> record) {
        Optional<BucketLoggingTarget> rule = rules.of(bucket);
        // Requests that were forwarded to another region are recorded there.
        if (rule.isEmpty() || !bucket.region().equals(region)) {
            return;
        }
        byte[] line = record.get().getBytes(StandardCharsets.UTF_8);
        if (!reserve(bucket.tenant(), line.length)) {
            lostBytes.add(line.length);
            return;
        }
        AccessLogBuffer.Id id = new AccessLogBuffer.Id(
                bucket.id(), rule.get(), LocalDate.ofInstant(context.received(), ZoneOffset.UTC));
        logs.compute(id, (_, existing) -> {
            AccessLogBuffer log = existing == null ? new AccessLogBuffer(id, bucket) : existing;
            log.add(line, clock.instant());
            return log;
        });
    }

    private boolean reserve(TenantId tenant, int length) {
        if (!memory.tryReserve((long) length * COPIES)) {
            return false;
        }
        boolean fits =
                bytesOfTenants.merge(tenant, length, Integer::sum) <= memory.maxBytes() / COPIES / TENANT_DIVISOR;
        if (!fits) {
            release(tenant, length);
        }
        return fits;
    }

    private void release(TenantId tenant, int length) {
        memory.release((long) length * COPIES);
        bytesOfTenants.computeIfPresent(tenant, (_, reserved) -> reserved == length ? null : reserved - length);
    }

    /** Returns the logs that should be stored now, and forgets those that are no longer used. */
    List<AccessLogBuffer> due() {
        if (logs.isEmpty()) {
            return List.of();
        }
        Instant now = clock.instant();
        for (AccessLogBuffer.Id id : logs.keySet()) {
            logs.computeIfPresent(id, (_, log) -> log.isUnused(now) ? null : log);
        }
        return logs.values().stream().filter(log -> log.isDue(now)).toList();
    }

    List<AccessLogBuffer> all() {
        return List.copyOf(logs.values());
    }

    void remove(AccessLogBuffer log, int length, boolean stored) {
        log.remove(length, clock.instant());
        release(log.source().tenant(), length);
        if (!stored) {
            lostBytes.add(length);
        }
    }

    /** Returns the size of the records that could not be stored. */
    long lostBytes() {
        return lostBytes.sum();
    }
}
