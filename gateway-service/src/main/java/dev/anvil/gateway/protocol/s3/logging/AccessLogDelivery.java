package dev.anvil.gateway.protocol.s3.logging;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import dev.anvil.gateway.operation.object.NewContent;
import dev.anvil.gateway.operation.object.NewObject;
import dev.anvil.gateway.operation.object.ObjectPermissions;
import dev.anvil.gateway.operation.object.ObjectPut;
import dev.anvil.gateway.operation.object.Requester;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.model.Author;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.UserId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Stores the collected records as objects in the target buckets, with the settings of these buckets. */
@Component
final class AccessLogDelivery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AccessLogDelivery.class);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd-HH-mm-ss-").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter PARTITION =
            DateTimeFormatter.ofPattern("yyyy/MM/dd/").withZone(ZoneOffset.UTC);

    private final AccessLogCollector logs;
    private final BucketLookup buckets;
    private final LogDeliveryPermission permission;
    private final TenantSource tenants;
    private final ObjectPut puts;
    private final InstantSource clock;

    AccessLogDelivery(
            AccessLogCollector logs,
            BucketLookup buckets,
            LogDeliveryPermission permission,
            TenantSource tenants,
            ObjectPut puts,
            InstantSource clock) {
        this.logs = logs;
        this.buckets = buckets;
        this.permission = permission;
        this.tenants = tenants;
        this.puts = puts;
        this.clock = clock;
    }

    void deliverDue() {
        deliver(logs.due());
    }

    /** Stores what was collected before the gateway stops. */
    @Override
    public void close() {
        try {
            deliver(logs.all());
        } catch (RuntimeException e) {
            LOG.warn("The last records of access logs were not stored: {}", e.toString());
        }
    }

    /** Throws the first failure at the end, so that one log does not delay the others. */
    private void deliver(List<AccessLogBuffer> pending) {
        RuntimeException failure = null;
        for (AccessLogBuffer log : pending) {
            try {
                deliver(log);
            } catch (RuntimeException e) {
                if (failure == null) {
                    failure = e;
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Throws an exception if the records can be stored later. */
    private void deliver(AccessLogBuffer log) {
        byte[] records = log.records();
        if (records.length == 0) {
            return;
        }
        boolean stored = false;
        try {
            store(log, records);
            stored = true;
        } catch (ServiceFailure e) {
            if (e.kind() == ServiceFailure.Kind.UNAVAILABLE) {
                throw e;
            }
            reportLoss(log, e);
        } catch (S3ErrorException e) {
            reportLoss(log, e);
        }
        logs.remove(log, records.length, stored);
    }

    /** At a low level, because users can cause it. The metric counts all of them. */
    private static void reportLoss(AccessLogBuffer log, RuntimeException cause) {
        LOG.debug(
                "The access log of {} cannot be stored in {}: {}",
                log.source().name(),
                log.id().rule().target(),
                cause.getMessage());
    }

    private void store(AccessLogBuffer log, byte[] records) {
        BucketLoggingTarget rule = log.id().rule();
        Bucket target = buckets.find(rule.target())
                .filter(found ->
                        found.region().equals(log.source().region()) && permission.isGranted(log.source(), found, rule))
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.ACCESS_DENIED));
        ObjectAttributes text =
                ObjectAttributes.of(Map.of(StoredHttpHeader.CONTENT_TYPE, "text/plain"), Map.of(), List.of());
        try {
            puts.put(
                    new LogWriter(target),
                    new NewObject(target, new ObjectKey(keyOf(log, clock.instant())), text),
                    NewContent.of(new ByteArrayInputStream(records), records.length));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** May only write, and only to the bucket that has granted the delivery. */
    private record LogWriter(Bucket target) implements Requester {
        @Override
        public @Nullable UserId id() {
            return null;
        }

        @Override
        public Author author() {
            return Author.ACCESS_LOG;
        }

        @Override
        public void require(RequiredPermission permission, Bucket bucket, ObjectKey key) {
            if (!allows(permission, bucket, key)) {
                throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED);
            }
        }

        @Override
        public boolean allows(RequiredPermission permission, Bucket bucket, ObjectKey key) {
            return permission.equals(ObjectPermissions.WRITE) && bucket.id().equals(target.id());
        }
    }

    private String keyOf(AccessLogBuffer log, Instant now) {
        BucketLoggingTarget rule = log.id().rule();
        String unique = HexFormat.of().withUpperCase().toHexDigits(RANDOM.nextLong());
        return rule.prefix()
                + switch (rule.format()) {
                    case UNSPECIFIED, SIMPLE -> TIME.format(now);
                    case PARTITIONED_BY_DELIVERY_TIME -> partition(log.source(), now);
                    case PARTITIONED_BY_EVENT_TIME ->
                        partition(log.source(), log.id().day().atStartOfDay().toInstant(ZoneOffset.UTC));
                }
                + unique;
    }

    private String partition(Bucket source, Instant time) {
        String account = tenants.findByCanonicalId(source.ownerId())
                .map(Tenant::accountId)
                .orElse(source.ownerId());
        return account + "/" + source.region() + "/" + source.name() + "/" + PARTITION.format(time) + TIME.format(time);
    }

    @Bean
    BackgroundTask accessLogDeliveries(MeterRegistry meters) {
        FunctionCounter.builder("anvil.access.log.lost", logs, AccessLogCollector::lostBytes)
                .baseUnit("bytes")
                .register(meters);
        return BackgroundTask.every(Duration.ofSeconds(1), "access logs", this::deliverDue);
    }
}
