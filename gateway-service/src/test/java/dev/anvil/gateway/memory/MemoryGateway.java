package dev.anvil.gateway.memory;

import static dev.anvil.gateway.memory.LargeMemory.withPermits;

import dev.anvil.blob.BlobIo;
import dev.anvil.blob.BlobIoSettings;
import dev.anvil.blob.BlobWriter;
import dev.anvil.blob.BufferPool;
import dev.anvil.blob.ShardDamage;
import dev.anvil.catalogue.ExpectedCatalogue;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.blob.BackedUpBlobs;
import dev.anvil.catalogue.blob.BlobPins;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.erasure.CodingKernelType;
import dev.anvil.erasure.ErasureCoding;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.catalogue.BucketCatalogue;
import dev.anvil.gateway.backend.catalogue.CatalogueAvailability;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.RegionDirectory;
import dev.anvil.gateway.backend.catalogue.StagingBucketCatalogue;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import dev.anvil.gateway.backend.cluster.HistorySpaceGuard;
import dev.anvil.gateway.backend.cluster.PlacementViewSource;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.background.event.EventTargets;
import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.operation.content.ContentReader;
import dev.anvil.gateway.operation.content.PinRenewer;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.gateway.protocol.s3.Dispatcher;
import dev.anvil.gateway.protocol.s3.OperationRouter;
import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.gateway.protocol.s3.RequestTarget;
import dev.anvil.gateway.protocol.s3.ResourceLevel;
import dev.anvil.gateway.protocol.s3.S3ControlCall;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.ServiceFailureConverter;
import dev.anvil.gateway.protocol.s3.TenantBucketName;
import dev.anvil.gateway.protocol.s3.website.WebsiteHandler;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.ListingLimiter;
import dev.anvil.gateway.security.admission.MinRate;
import dev.anvil.gateway.security.admission.QuotaGuard;
import dev.anvil.gateway.security.admission.UsageReader;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.memorycatalogue.MemoryObjects;
import dev.anvil.memorycatalogue.MemoryUploads;
import dev.anvil.model.AdminRole;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.RegionName;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.Method;
import dev.anvil.s3.http.PercentDecoder;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.s3.xml.XmlWriter;
import dev.anvil.signature.AnyRegionSetting;
import dev.anvil.signature.PayloadSigningMode;
import dev.anvil.signature.SigV2Setting;
import io.grpc.Channel;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.util.ClassUtils;

/**
 * All S3 handlers with their ports in memory. Requests have the form that S3 clients send, after verification of their
 * signature.
 */
public final class MemoryGateway implements AutoCloseable {
    public static final RegionName REGION = new RegionName("eu-west-1");
    public static final Instant START = Instant.parse("2026-11-20T10:00:00Z");

    public final TickingClock clock = new TickingClock();
    public final MemoryDrives drives = new MemoryDrives();
    public final MemoryBuckets buckets = new MemoryBuckets(clock);
    public final MemoryObjects objects = new MemoryObjects(buckets::versioning, clock);
    public final MemoryUploads uploads = new MemoryUploads(objects, 0);
    public final MemoryStagingBuckets staging = new MemoryStagingBuckets(buckets, objects);
    public final List<ShardDamage> damages = new CopyOnWriteArrayList<>();
    public final BodyBufferPool blocks = new BodyBufferPool(24 << 20);
    public final MemoryMetadata metadata = new MemoryMetadata();
    public final UsageReader usage = new UsageReader(metadata.channel);
    private final QuotaGuard quotas = new QuotaGuard(usage, System::nanoTime);
    public final DataKeyFactory keys = DataKeyFactory.of(new byte[32]);
    public final ContentReader reader;
    public volatile boolean catalogueFull;
    public volatile ClusterView cluster = ClusterView.EMPTY;

    /** Found once, because a scan takes longer than most tests. */
    private static final Class<?>[] COMPONENTS = Stream.of(
                    "dev.anvil.gateway.protocol.s3",
                    "dev.anvil.gateway.operation.bucket",
                    "dev.anvil.gateway.operation.object")
            .flatMap(name ->
                    new ClassPathScanningCandidateComponentProvider(true).findCandidateComponents(name).stream())
            .map(component -> ClassUtils.resolveClassName(Objects.requireNonNull(component.getBeanClassName()), null))
            .toArray(Class<?>[]::new);

    private static final int LISTINGS = 16;

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private RequestHeaders lastHeaders = RequestHeaders.of(Map.of());
    private Runnable beforeNextBody = () -> {};
    private Caller caller = user("acme", new ShortPolicy("*", "*"));

    /** A clock that advances with each reading, so that no two events have the same time. */
    public static final class TickingClock implements InstantSource {
        private Instant now = START;

        @Override
        public synchronized Instant instant() {
            now = now.plusMillis(1);
            return now;
        }
    }

    public volatile BackedUpBlobs backup = BackedUpBlobs.NONE;

    public MemoryGateway() {
        this(REGION);
    }

    public MemoryGateway(RegionName region) {
        buckets.judgeEmptinessBy(objects::isEmpty);
        BlobIo blobs = new BlobIo(
                drives,
                ErasureCoding.choose(CodingKernelType.AUTO),
                BlobIoSettings.DEFAULT,
                new BufferPool(1 << 20),
                InstantSource.system());
        reader = new ContentReader(
                blobs.reader(),
                objects,
                ranges -> backup.read(ranges),
                damages::add,
                new PinRenewer(_ -> new BlobPins.PinResult(Set.of(), Duration.ZERO)),
                drives::view);
        context.registerBean(BucketCatalogue.class, () -> buckets, one -> one.setPrimary(true));
        context.registerBean("directory", BucketLookup.class, () -> buckets);
        context.registerBean(ObjectCatalogue.class, () -> objects);
        context.registerBean(StagingBucketCatalogue.class, () -> staging);
        context.registerBean(Channel.class, () -> metadata.channel);
        context.registerBean(UploadCatalogue.class, () -> uploads);
        context.registerBean(ContentReader.class, () -> reader);
        context.registerBean(BlobWriter.class, blobs::writer);
        context.registerBean(PlacementViewSource.class, () -> drives::view);
        context.registerBean(InvalidationListeners.class, () -> new InvalidationListeners(List.of()));
        context.registerBean(RegionName.class, () -> region);
        context.registerBean(RegionDirectory.class, () -> new MemoryRegions(Map.of()));
        context.registerBean(AnyRegionSetting.class, () -> () -> region.equals(RegionName.DEFAULT));
        context.registerBean(
                HistorySpaceGuard.class,
                () -> new HistorySpaceGuard(() -> cluster, drives::view, metadata.channel, clock));
        context.registerBean(QuotaGuard.class, () -> quotas);
        context.registerBean(DataKeyFactory.class, () -> keys);
        context.registerBean(BodyBufferPool.class, () -> blocks);
        context.registerBean(AccessKeyResolver.class, () -> accessKeys(_ -> Optional.empty()));
        context.registerBean(SigV2Setting.class, () -> new SigV2Setting(true));
        context.registerBean(TenantSource.class, () -> new MemoryTenants("acme", "globex"));
        context.registerBean(InstantSource.class, () -> clock);
        context.registerBean(MeterRegistry.class, SimpleMeterRegistry::new);
        context.registerBean(MemoryBudget.class, () -> new MemoryBudget(1 << 30, 1 << 30));
        context.registerBean(
                Admission.class,
                () -> new Admission(withPermits(64), 1_000, Duration.ofSeconds(10), MinRate.NONE, System::nanoTime));
        context.registerBean(
                EventTargets.class,
                () -> new EventTargets(
                        List.of(),
                        MemoryMetadata.settings(
                                () -> List.of(new StoredSetting(
                                        "webhook/shop", Map.of("url", "https://example.com", "tenants", "*"))),
                                () -> 0)));
        context.registerBean(ListingLimiter.class, () -> new ListingLimiter(LISTINGS, Duration.ZERO));
        context.registerBean(Authorizer.class);
        context.registerBean(ExpectedCatalogue.class);
        context.registerBean(CatalogueAvailability.class, () -> new CatalogueAvailability() {
            @Override
            public Optional<String> problem() {
                return Optional.empty();
            }

            @Override
            public boolean isWrong() {
                return false;
            }

            @Override
            public boolean isFull() {
                return catalogueFull;
            }
        });
        context.register(COMPONENTS);
        context.refresh();
    }

    public <T> T part(Class<T> type) {
        return context.getBean(type);
    }

    /** Runs the action while the user has as many listings running as it may. */
    public void duringListingsOf(UserId user, Runnable action) {
        duringListings(LISTINGS, ClientIdentity.of(user), action);
    }

    private boolean duringListings(int count, ClientIdentity client, Runnable action) {
        if (count > 0) {
            return part(ListingLimiter.class).run(client, () -> duringListings(count - 1, client, action));
        }
        action.run();
        return true;
    }

    /** Returns the user of a new access key with these policies. */
    public static Caller.User user(String tenant, ShortPolicy... grants) {
        return accessKeys(_ -> Optional.empty()).ownerOf(credential(tenant, "KEY", AdminRole.NONE, grants));
    }

    public static Credential credential(String tenant, String accessKeyId, AdminRole role, ShortPolicy... grants) {
        TenantId id = new TenantId(UUID.nameUUIDFromBytes(tenant.getBytes(StandardCharsets.UTF_8)));
        return new Credential(
                UserId.create(),
                tenant + "-app",
                accessKeyId,
                "secret",
                new Tenant(id, tenant, tenant, tenant + "@example.org", canonicalId(id), accountId(tenant)),
                List.of(grants),
                role,
                true,
                null,
                List.of(),
                new IamUser(
                        "AIDA",
                        "arn:aws:iam::"
                                + new Tenant(
                                                id,
                                                tenant,
                                                tenant,
                                                tenant + "@example.org",
                                                canonicalId(id),
                                                accountId(tenant))
                                        .accountId()
                                + ":user/" + tenant + "-app",
                        false,
                        PrincipalPolicies.of(List.of(grants)),
                        List.of()),
                null);
    }

    public static AccessKeyResolver accessKeys(CredentialLookup credentials) {
        return new AccessKeyResolver(
                credentials,
                _ -> Optional.empty(),
                new SessionTokenCodec(List.of("0123456789abcdef"), InstantSource.system(), LargeMemory.account()));
    }

    private static String accountId(String tenant) {
        return "%012d".formatted(tenant.hashCode() & Integer.MAX_VALUE);
    }

    /** Returns the canonical id of the tenant. */
    public static String canonicalId(TenantId tenant) {
        return tenant.toString().replace("-", "").repeat(2);
    }

    /** Sets the caller of the following requests. */
    public MemoryGateway as(Caller other) {
        caller = other;
        return this;
    }

    /** Runs the action when the body of the next request is read, as if the client had held it back. */
    public void beforeNextBody(Runnable action) {
        beforeNextBody = action;
    }

    private InputStream open(byte[] body) {
        Runnable action = beforeNextBody;
        beforeNextBody = () -> {};
        action.run();
        return new ByteArrayInputStream(body);
    }

    /** Arguments after the path: an optional body, then headers as name, value, name, value. */
    public Reply send(String method, String pathAndQuery, String... bodyAndHeaders) {
        boolean withBody = bodyAndHeaders.length % 2 == 1;
        byte[] body = withBody ? bodyAndHeaders[0].getBytes(StandardCharsets.UTF_8) : new byte[0];
        return send(
                method,
                pathAndQuery,
                body,
                Arrays.copyOfRange(bodyAndHeaders, withBody ? 1 : 0, bodyAndHeaders.length));
    }

    public Reply send(String method, String pathAndQuery, byte[] body, String... headers) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        fields.put("content-length", List.of(Integer.toString(body.length)));
        for (int i = 0; i < headers.length; i += 2) {
            fields.put(headers[i], List.of(headers[i + 1]));
        }
        int question = pathAndQuery.indexOf('?');
        String path = question < 0 ? pathAndQuery : pathAndQuery.substring(0, question);
        QueryParameters parameters = QueryParameters.parse(question < 0 ? null : pathAndQuery.substring(question + 1));
        lastHeaders = RequestHeaders.of(fields);
        try {
            return dispatch(Method.of(method).orElseThrow(), path, parameters, lastHeaders, body);
        } catch (S3ErrorException e) {
            return Reply.of(e);
        } catch (ServiceFailure e) {
            return Reply.of(ServiceFailureConverter.translate(e));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the headers of the last request that were not read. */
    public List<String> unreadHeaders() {
        return lastHeaders.unread();
    }

    /** Executes the operation directly on the bucket or the object, without routing. */
    public Reply perform(S3Operation operation, String bucket, String object) {
        String path = operation.level() == ResourceLevel.OBJECT ? object : bucket;
        RequestHeaders headers = RequestHeaders.of(Map.of(
                "content-length", List.of("0"),
                "x-amz-copy-source", List.of(object),
                "x-amz-object-attributes", List.of("ETag")));
        try (HttpRequestBody body = new HttpRequestBody(
                () -> new ByteArrayInputStream(new byte[0]), headers, new PayloadSigningMode.Unsigned(), blocks)) {
            S3RequestContext requestContext = requestContext(operation, path, QueryParameters.NONE, headers, body);
            return reply(part(Dispatcher.class).dispatch(requestContext, target(path), _ -> {}), false);
        } catch (S3ErrorException e) {
            return Reply.of(e);
        } catch (ServiceFailure e) {
            return Reply.of(ServiceFailureConverter.translate(e));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Requests a page of the bucket's website as a browser does. */
    public Reply browse(String bucket, String path, String... headers) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        for (int i = 0; i < headers.length; i += 2) {
            fields.put(headers[i], List.of(headers[i + 1]));
        }
        RequestHeaders received = RequestHeaders.of(fields);
        Caller before = caller;
        caller = new Caller.Anonymous();
        try (HttpRequestBody body = new HttpRequestBody(
                () -> new ByteArrayInputStream(new byte[0]), received, new PayloadSigningMode.Unsigned(), blocks)) {
            S3RequestContext page =
                    requestContext(S3Operation.GET_OBJECT, "/" + path, QueryParameters.NONE, received, body);
            return reply(
                    new WebsiteHandler(buckets, part(Dispatcher.class)).handle(page, bucket, path, _ -> {}), false);
        } catch (S3ErrorException e) {
            return Reply.of(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            caller = before;
        }
    }

    private Reply dispatch(Method method, String path, QueryParameters parameters, RequestHeaders headers, byte[] body)
            throws IOException {
        S3ControlCall control = S3ControlCall.of(method.name(), path, headers).orElse(null);
        RequestTarget target = control == null ? target(path) : RequestTarget.of(control.bucket(), "");
        S3Operation operation =
                control == null ? OperationRouter.route(method, target, parameters, headers) : control.operation();
        try (HttpRequestBody received =
                new HttpRequestBody(() -> open(body), headers, new PayloadSigningMode.Unsigned(), blocks)) {
            S3RequestContext requestContext = requestContext(operation, path, parameters, headers, received);
            return reply(part(Dispatcher.class).dispatch(requestContext, target, _ -> {}), method == Method.HEAD);
        }
    }

    private S3RequestContext requestContext(
            S3Operation operation,
            String path,
            QueryParameters parameters,
            RequestHeaders headers,
            HttpRequestBody body) {
        return new S3RequestContext(
                "request",
                clock.instant(),
                operation,
                new RequestOrigin("http", "s3.example.org", path, "127.0.0.1", REGION, false),
                headers,
                parameters,
                caller,
                body);
    }

    private static RequestTarget target(String path) {
        String bare = path.substring(1);
        int slash = bare.indexOf('/');
        String bucket =
                TenantBucketName.of(slash < 0 ? bare : bare.substring(0, slash)).bucket();
        String key = slash < 0 ? "" : PercentDecoder.path(bare.substring(slash + 1));
        if (bucket.isEmpty()) {
            return new RequestTarget.Account();
        }
        BucketName name = new BucketName(bucket);
        return key.isEmpty() ? new RequestTarget.OfBucket(name) : new RequestTarget.OfObject(name, new ObjectKey(key));
    }

    private static Reply reply(S3Response response, boolean head) throws IOException {
        Map<String, String> headers = new LinkedHashMap<>();
        response.headers().forEach(header -> headers.put(header.name().toLowerCase(Locale.ROOT), header.value()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        switch (response.body()) {
            case S3Response.Body.None _ -> {}
            case S3Response.Body.Text text -> out.writeBytes(text.text().getBytes(StandardCharsets.UTF_8));
            case S3Response.Body.Xml xml -> {
                XmlWriter writer = new XmlWriter(out);
                xml.document().accept(writer);
                writer.finish();
            }
            case S3Response.Body.Document document -> {
                try {
                    document.writer().writeTo(out);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            case S3Response.Body.Stream stream -> {
                headers.put("content-length", Long.toString(stream.length()));
                if (!head) {
                    stream.writer().writeTo(out);
                }
            }
        }
        return new Reply(response.status(), "", headers, out.toByteArray(), Map.of());
    }

    @Override
    public void close() {
        context.close();
    }
}
