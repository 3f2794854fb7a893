package dev.anvil.gateway.protocol.http;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onAccount;
import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;
import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onNewBucket;
import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.operation.body.BodyDigests;
import dev.anvil.gateway.operation.body.BodyStream;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.identityprovider.AccountOidcProvider;
import dev.anvil.model.AdminRole;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Tenants, buckets and objects in memory, with simple handlers that are sufficient for S3 clients. */
final class MemoryStore implements S3OperationProvider {
    static final RegionName REGION = new RegionName("eu-test-1");

    record Stored(byte[] bytes, BodyDigests digests, Map<String, String> metadata, Instant modified, String client) {}

    final Map<String, AccountOidcProvider> identityProviders = new ConcurrentHashMap<>();
    final List<StoredSetting> settings = new CopyOnWriteArrayList<>();
    final MemoryRoles roles = new MemoryRoles();
    private final Map<String, Credential> credentials = new ConcurrentHashMap<>();
    private final Map<BucketName, Bucket> buckets = new ConcurrentSkipListMap<>();
    private final SortedMap<String, Stored> objects = new ConcurrentSkipListMap<>();
    final Map<RegionName, String> regions = new ConcurrentHashMap<>();
    final AtomicLong bodyBytesRead = new AtomicLong();
    volatile S3Response tagging = S3Response.ok();

    /** Adds a credential of another store. */
    void add(Credential credential) {
        credentials.put(credential.clientId(), credential);
    }

    void forgetUsers() {
        credentials.clear();
    }

    Credential addUser(String accessKeyId, String secret, String... policies) {
        TenantId id = TenantId.create();
        Tenant tenant =
                new Tenant(id, "tenant-" + accessKeyId, "Tenant", "t@example.org", canonicalId(id), "123456789012");
        List<ShortPolicy> grants = Arrays.stream(policies)
                .map(policy -> policy.split("\\|", 2))
                .map(parts -> new ShortPolicy(parts[0], parts[1]))
                .toList();
        Credential credential = new Credential(
                UserId.create(),
                "app",
                accessKeyId,
                secret,
                tenant,
                grants,
                AdminRole.NONE,
                true,
                null,
                List.of(),
                new IamUser(
                        "AIDA",
                        "arn:aws:iam::" + tenant.accountId() + ":user/app",
                        false,
                        PrincipalPolicies.of(grants),
                        List.of()),
                null);
        credentials.put(accessKeyId, credential);
        return credential;
    }

    Optional<Credential> findCredential(String accessKeyId) {
        return Optional.ofNullable(credentials.get(accessKeyId));
    }

    Optional<Bucket> findBucket(BucketName name) {
        return Optional.ofNullable(buckets.get(name));
    }

    void addBucket(String name, TenantId tenant) {
        addBucket(name, tenant, Map.of());
    }

    void addBucket(String name, TenantId tenant, Map<String, String> settings) {
        addBucket(name, tenant, settings, REGION);
    }

    void addBucket(String name, TenantId tenant, Map<String, String> settings, RegionName region) {
        BucketName bucket = new BucketName(name);
        buckets.put(
                bucket,
                new Bucket(
                        BucketId.create(),
                        bucket,
                        tenant,
                        canonicalId(tenant),
                        "owner",
                        region,
                        Instant.now(),
                        settings));
    }

    /** Access control lists refer to tenants by their canonical ids. */
    private static String canonicalId(TenantId tenant) {
        return tenant.toString().replace("-", "").repeat(2);
    }

    @Nullable
    Stored object(String bucket, String key) {
        return objects.get(bucket + "/" + key);
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onAccount(S3Operation.LIST_BUCKETS, this::listBuckets),
                onNewBucket(S3Operation.CREATE_BUCKET, this::createBucket),
                onBucket(S3Operation.HEAD_BUCKET, _ -> S3Response.ok()),
                onBucket(S3Operation.LIST_OBJECTS_V2, this::list),
                onBucket(S3Operation.GET_BUCKET_TAGGING, _ -> tagging),
                onBucket(S3Operation.PUT_BUCKET_TAGGING, this::putTagging),
                onObject(S3Operation.PUT_OBJECT, this::put),
                onObject(S3Operation.GET_OBJECT, this::get),
                onObject(S3Operation.HEAD_OBJECT, this::head),
                onObject(S3Operation.DELETE_OBJECT, this::delete));
    }

    private S3Response listBuckets(S3Request.OfAccount request) {
        var owner = request.context().user().tenant();
        return S3Response.ok().xml(xml -> {
            xml.openRoot("ListAllMyBucketsResult").open("Buckets");
            buckets.values().stream()
                    .filter(bucket -> bucket.isOwnedBy(owner.id()))
                    .forEach(bucket -> xml.open("Bucket")
                            .element("Name", bucket.name().value())
                            .element("CreationDate", bucket.created())
                            .close());
            xml.close().close();
        });
    }

    private S3Response createBucket(S3Request.OfNewBucket request) {
        addBucket(request.name().value(), request.context().user().tenant().id());
        return S3Response.ok().header("Location", "/" + request.name());
    }

    private S3Response putTagging(S3Request.OfBucket request) {
        request.context().body().readFully(64 * 1024);
        return S3Response.noContent();
    }

    private S3Response list(S3Request.OfBucket request) {
        String bucket = request.bucket().name() + "/";
        return S3Response.ok().xml(xml -> {
            xml.openRoot("ListBucketResult")
                    .element("Name", request.bucket().name().value());
            objects.forEach((name, _) -> {
                if (name.startsWith(bucket)) {
                    xml.open("Contents")
                            .element("Key", name.substring(bucket.length()))
                            .close();
                }
            });
            xml.close();
        });
    }

    private S3Response put(S3Request.OfObject request) throws IOException {
        try (BodyStream body = request.context().body().open()) {
            byte[] bytes = body.readAllBytes();
            bodyBytesRead.addAndGet(bytes.length);
            BodyDigests digests = body.digests();
            Map<String, String> metadata =
                    new HashMap<>(request.context().headers().withPrefix("x-amz-meta-"));
            request.context().header("content-type").ifPresent(type -> metadata.put("content-type", type));
            objects.put(
                    request.bucket().name() + "/" + request.key(),
                    new Stored(
                            bytes,
                            digests,
                            metadata,
                            Instant.now(),
                            request.context().origin().clientAddress()));
            return S3Response.ok().header("ETag", digests.md5().quoted());
        }
    }

    private S3Response get(S3Request.OfObject request) {
        Stored stored = stored(request);
        return headers(stored).stream(stored.bytes.length, out -> {
            if (request.key().value().startsWith("unreadable")) {
                throw new ServiceFailure(
                        ServiceFailure.Kind.UNAVAILABLE, "TOO_FEW_SHARDS", "blob 1 needs 4 shards, 3 are left");
            }
            if (request.key().value().startsWith("breaks")) {
                out.write(stored.bytes, 0, stored.bytes.length / 2);
                out.flush();
                throw new IllegalStateException("a drive failed during the read");
            }
            out.write(stored.bytes);
        });
    }

    private S3Response head(S3Request.OfObject request) {
        Stored stored = stored(request);
        return headers(stored).header("Content-Length", stored.bytes.length);
    }

    private S3Response delete(S3Request.OfObject request) {
        objects.remove(request.bucket().name() + "/" + request.key());
        return S3Response.noContent();
    }

    private Stored stored(S3Request.OfObject request) {
        if (request.key().value().equals("secret-failure")) {
            throw new IllegalStateException("the password of the database is hunter2");
        }
        Stored stored = objects.get(request.bucket().name() + "/" + request.key());
        if (stored == null) {
            throw new S3ErrorException(S3ErrorCode.NO_SUCH_KEY)
                    .with("Key", request.key().value());
        }
        return stored;
    }

    private static S3Response headers(Stored stored) {
        S3Response response = S3Response.ok()
                .header("ETag", stored.digests.md5().quoted())
                .header("Last-Modified", stored.modified)
                .header("Content-Type", stored.metadata.getOrDefault("content-type", "binary/octet-stream"));
        for (Map.Entry<String, String> entry : stored.metadata.entrySet()) {
            if (!entry.getKey().equals("content-type")) {
                response = response.header("x-amz-meta-" + entry.getKey(), entry.getValue());
            }
        }
        return response;
    }
}
