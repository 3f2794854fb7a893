package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onAccount;
import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;
import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onNewBucket;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.catalogue.BucketCatalogue;
import dev.anvil.gateway.backend.catalogue.BucketPage;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.gateway.protocol.s3.CriticalHeaders;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.acl.RequestedAclResolver;
import dev.anvil.gateway.protocol.s3.header.NumberParameter;
import dev.anvil.gateway.protocol.s3.header.PageTokenCodec;
import dev.anvil.gateway.security.acl.Acl;
import dev.anvil.gateway.security.acl.AclJsonCodec;
import dev.anvil.gateway.security.auth.BucketAccessControl;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import dev.anvil.signature.AnyRegionSetting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/** Serves ListBuckets, CreateBucket, HeadBucket, DeleteBucket and GetBucketLocation. */
@Component
final class BucketOperations implements S3OperationProvider {
    private static final int MAX_BUCKETS = 10_000;
    private static final int BUCKETS_PER_CATALOGUE_PAGE = 1_000;
    private static final int MAX_DOCUMENT_BYTES = 64 * 1024;

    private final BucketCatalogue buckets;
    private final BucketLookup lookup;
    private final RegionName region;
    private final AnyRegionSetting anyRegion;
    private final InvalidationListeners listeners;
    private final S3RequestAuthorizer authorizer;
    private final RequestedAclResolver acls;
    private final ObjectCatalogue objects;

    BucketOperations(
            BucketCatalogue buckets,
            BucketLookup lookup,
            RegionName region,
            AnyRegionSetting anyRegion,
            InvalidationListeners listeners,
            S3RequestAuthorizer authorizer,
            RequestedAclResolver acls,
            ObjectCatalogue objects) {
        this.buckets = buckets;
        this.lookup = lookup;
        this.region = region;
        this.anyRegion = anyRegion;
        this.listeners = listeners;
        this.authorizer = authorizer;
        this.acls = acls;
        this.objects = objects;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onAccount(S3Operation.LIST_BUCKETS, this::list),
                onNewBucket(S3Operation.CREATE_BUCKET, this::create),
                onBucket(S3Operation.HEAD_BUCKET, this::head),
                onBucket(S3Operation.DELETE_BUCKET, this::delete),
                onBucket(S3Operation.GET_BUCKET_LOCATION, this::getLocation));
    }

    /**
     * Lists the tenant's buckets that the caller may see. AWS refuses callers without the permission for all buckets;
     * like MinIO, Anvil lists those that they may use.
     */
    private S3Response list(S3Request.OfAccount request) {
        S3RequestContext context = request.context();
        Caller.User user = context.user();
        int limit = NumberParameter.of(context, "max-buckets", 1, MAX_BUCKETS).orElse(MAX_BUCKETS);
        String prefix = context.parameter("prefix").orElse("");
        String after = context.parameter("continuation-token")
                .map(PageTokenCodec::decode)
                .orElse("");
        boolean all = authorizer.mayListAllBuckets(context);
        Predicate<Bucket> isVisible = authorizer.visibleBuckets(context, all);
        List<ListedBucket> visible = new ArrayList<>();
        BucketPage page;
        do {
            page = buckets.list(
                    user.tenant().id(),
                    prefix,
                    after,
                    all ? Math.min(limit + 1, BUCKETS_PER_CATALOGUE_PAGE) : BUCKETS_PER_CATALOGUE_PAGE);
            page.buckets().stream()
                    .filter(isVisible)
                    .limit(limit + 1L - visible.size())
                    .forEach(bucket -> visible.add(new ListedBucket(
                            bucket.name().value(),
                            bucket.created(),
                            bucket.region().value())));
            after = page.more() ? page.buckets().getLast().name().value() : "";
        } while (page.more() && visible.size() <= limit);
        if (!all && visible.isEmpty()) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED);
        }
        List<ListedBucket> listed = visible.subList(0, Math.min(limit, visible.size()));
        return S3Response.ok().xml(xml -> write(xml, user, prefix, listed, visible.size() > limit));
    }

    /** The part of a bucket that is kept until the response is sent, because a response lists up to 10,000. */
    private record ListedBucket(String name, Instant created, String region) {}

    private static void write(XmlWriter xml, Caller.User user, String prefix, List<ListedBucket> listed, boolean more) {
        xml.openRoot("ListAllMyBucketsResult");
        xml.open("Owner")
                .element("ID", user.tenant().canonicalId())
                .element("DisplayName", user.tenant().displayName())
                .close();
        xml.open("Buckets");
        for (ListedBucket bucket : listed) {
            xml.open("Bucket")
                    .element("Name", bucket.name())
                    .element("CreationDate", bucket.created())
                    .element("BucketRegion", bucket.region())
                    .close();
        }
        xml.close();
        if (more) {
            xml.element(
                    "ContinuationToken", PageTokenCodec.encode(listed.getLast().name()));
        }
        xml.optional("Prefix", prefix.isEmpty() ? null : prefix);
        xml.close();
    }

    /** Creates a bucket in this gateway's region, also if the request may name another one. */
    private S3Response create(S3Request.OfNewBucket request) {
        S3RequestContext context = request.context();
        Map<BucketSetting, String> settings = readConfiguration(context);
        String location = settings.getOrDefault(BucketSetting.LOCATION, region.value());
        if (!location.equals(region.value())) {
            requireAnyRegion(location);
            settings.remove(BucketSetting.LOCATION);
        }
        settings.putAll(settings(context));
        CriticalHeaders.requireRead(context);
        try {
            buckets.create(
                    new NewBucket(request.name(), context.user().tenant().id(), region, BucketSetting.byName(settings)),
                    context.caller().description());
        } catch (ServiceFailure e) {
            // In us-east-1, creating one's own bucket again succeeds, and older clients rely on it. Clients that
            // name another region rely on the error: Terraform would otherwise take over the existing bucket.
            if (!e.is(RefusalReason.BUCKET_ALREADY_OWNED) || !location.equals(RegionName.DEFAULT.value())) {
                throw e;
            }
            requireSameAcl(request.name(), settings);
        }
        listeners.bucketChanged(request.name());
        return S3Response.ok()
                .header("Location", "/" + request.name())
                .header("x-amz-bucket-arn", "arn:aws:s3:::" + request.name());
    }

    private void requireAnyRegion(String location) {
        if (!anyRegion.isEnabled()) {
            throw new S3ErrorException(S3ErrorCode.INVALID_LOCATION_CONSTRAINT).with("LocationConstraint", location);
        }
    }

    /** Creating the bucket again must not change its access control list. */
    private void requireSameAcl(BucketName name, Map<BucketSetting, String> settings) {
        Optional<Bucket> existing = buckets.find(name);
        if (existing.isPresent()) {
            String privateAcl = AclJsonCodec.encode(Acl.privateTo(BucketAccessControl.owner(existing.get())));
            String current = existing.get().setting(BucketSetting.ACL).orElse(privateAcl);
            if (!current.equals(settings.getOrDefault(BucketSetting.ACL, privateAcl))) {
                throw new S3ErrorException(S3ErrorCode.BUCKET_ALREADY_EXISTS).with("BucketName", name.value());
            }
        }
    }

    /** Object lock requires versioning. */
    private Map<BucketSetting, String> settings(S3RequestContext context) {
        Map<BucketSetting, String> settings = new EnumMap<>(BucketSetting.class);
        settings.putAll(RequestedOwnership.of(context));
        acls.ofNewBucket(context, context.user().tenant(), RequestedOwnership.ownership(context))
                .ifPresent(acl -> settings.put(BucketSetting.ACL, AclJsonCodec.encode(acl)));
        if (context.header("x-amz-bucket-object-lock-enabled")
                .filter("true"::equalsIgnoreCase)
                .isPresent()) {
            settings.put(BucketSetting.OBJECT_LOCK, BucketObjectLock.WITHOUT_DEFAULT.document());
            settings.put(BucketSetting.VERSIONING, Versioning.ENABLED.document());
        }
        return settings;
    }

    private Map<BucketSetting, String> readConfiguration(S3RequestContext context) {
        byte[] document = context.body().readFully(MAX_DOCUMENT_BYTES);
        return document.length == 0
                ? new EnumMap<>(BucketSetting.class)
                : XmlReader.parse(document, "CreateBucketConfiguration", this::settings);
    }

    private Map<BucketSetting, String> settings(XmlElement configuration) {
        configuration.refuse("Location", "It belongs to directory buckets.");
        configuration.refuse("Bucket", "It belongs to directory buckets.");
        Map<BucketSetting, String> settings = new EnumMap<>(BucketSetting.class);
        configuration
                .text("LocationConstraint")
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .ifPresent(name -> settings.put(BucketSetting.LOCATION, name));
        configuration
                .child("Tags")
                .flatMap(BucketTaggingXml::ofNewBucket)
                .ifPresent(tags -> settings.put(BucketSetting.TAGGING, tags));
        return settings;
    }

    /**
     * Checks whether a bucket exists and is accessible. Bypasses the cache, because clients use it right after creating
     * or deleting a bucket.
     */
    private S3Response head(S3Request.OfBucket request) {
        Bucket bucket = lookup.findUncached(request.bucket().name())
                .filter(found -> found.isOwnedBy(request.bucket().tenant()))
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.NO_SUCH_BUCKET));
        if (request.bucket().id().at() != null) {
            // Fails if the bucket has no such snapshot, or if its history begins later.
            objects.list(new ListQuery(request.bucket().id(), "", "", "", 1));
        }
        return S3Response.ok()
                .header("x-amz-bucket-region", bucket.region().value())
                .header("x-amz-access-point-alias", "false");
    }

    /** Deletes an empty bucket. */
    private S3Response delete(S3Request.OfBucket request) {
        try {
            buckets.delete(
                    request.bucket().name(),
                    request.bucket().tenant(),
                    request.context().caller().description());
        } finally {
            // Also after a failure, because the bucket may be deleted nevertheless. It only costs a look-up.
            listeners.bucketChanged(request.bucket().name());
        }
        return S3Response.noContent();
    }

    /** For us-east-1 the element is empty, unless the bucket was created with an explicit region. */
    private S3Response getLocation(S3Request.OfBucket request) {
        String bucketRegion = request.bucket().region().value();
        boolean isDefault = bucketRegion.equals(RegionName.DEFAULT.value())
                && request.bucket().setting(BucketSetting.LOCATION).isEmpty();
        return S3Response.ok()
                .xml(xml -> xml.openRoot("LocationConstraint")
                        .text(isDefault ? "" : bucketRegion)
                        .close());
    }
}
