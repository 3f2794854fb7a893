package dev.anvil.gateway.s3.logging;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.admission.QuotaGuard;
import dev.anvil.gateway.auth.Caller;
import dev.anvil.gateway.body.BodyBufferPool;
import dev.anvil.gateway.body.HttpRequestBody;
import dev.anvil.gateway.cache.BucketLookup;
import dev.anvil.gateway.catalogue.Tenant;
import dev.anvil.gateway.catalogue.TenantSource;
import dev.anvil.gateway.s3.HandlerTable;
import dev.anvil.gateway.s3.RequestOrigin;
import dev.anvil.gateway.s3.S3Operation;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3RequestContext;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.signature.PayloadSigningMode;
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
    private final QuotaGuard quotas;
    private final HandlerTable handlers;
    private final BodyBufferPool blocks;
    private final InstantSource clock;

    AccessLogDelivery(
            AccessLogCollector logs,
            BucketLookup buckets,
            LogDeliveryPermission permission,
            TenantSource tenants,
            QuotaGuard quotas,
            HandlerTable handlers,
            BodyBufferPool blocks,
            InstantSource clock) {
        this.logs = logs;
        this.buckets = buckets;
        this.permission = permission;
        this.tenants = tenants;
        this.quotas = quotas;
        this.handlers = handlers;
        this.blocks = blocks;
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
        quotas.admit(target, 1, records.length);
        Instant now = clock.instant();
        RequestHeaders headers = RequestHeaders.of(Map.of(
                "content-length", List.of(Integer.toString(records.length)), "content-type", List.of("text/plain")));
        try (HttpRequestBody body = new HttpRequestBody(
                () -> new ByteArrayInputStream(records), headers, new PayloadSigningMode.Unsigned(), blocks)) {
            S3RequestContext context = new S3RequestContext(
                    "access-log",
                    now,
                    S3Operation.PUT_OBJECT,
                    new RequestOrigin("https", "", "", "", target.region(), false),
                    headers,
                    QueryParameters.NONE,
                    new Caller.Anonymous(),
                    body);
            var _ = handlers.find(S3Operation.PUT_OBJECT)
                    .orElseThrow()
                    .handle(new S3Request.OfObject(context, target, new ObjectKey(keyOf(log, now))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
                .description("Bytes of access logs of buckets that could not be stored")
                .baseUnit("bytes")
                .register(meters);
        return BackgroundTask.every(Duration.ofSeconds(1), "access logs", this::deliverDue);
    }
}
