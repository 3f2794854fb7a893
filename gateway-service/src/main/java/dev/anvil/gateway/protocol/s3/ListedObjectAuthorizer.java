package dev.anvil.gateway.protocol.s3;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Decides what a listing may reveal about an object: what the caller would get with a request for that object. */
@Component
public final class ListedObjectAuthorizer {
    /** The parameters that conditions of policies can read. They must describe the read, and not the listing. */
    private static final Set<String> CONDITION_PARAMETERS = Set.of("prefix", "delimiter", "max-keys", "versionId");

    private final S3RequestAuthorizer authorizer;
    private final BucketLookup buckets;

    ListedObjectAuthorizer(S3RequestAuthorizer authorizer, BucketLookup buckets) {
        this.authorizer = authorizer;
        this.buckets = buckets;
    }

    /** @param read an operation that reads an object, such as HeadObject */
    public boolean allows(S3Request.OfBucket listing, S3Operation read, ObjectVersion version) {
        boolean hasVersionIds = listing.context().operation() == S3Operation.LIST_OBJECT_VERSIONS;
        return (version.latest() && allows(listing, read, version, false))
                || (hasVersionIds && allows(listing, read, version, true));
    }

    private boolean allows(S3Request.OfBucket listing, S3Operation read, ObjectVersion version, boolean byVersionId) {
        S3RequestContext context = asRead(listing.context(), read, version, byVersionId);
        Bucket bucket = listing.bucket();
        try {
            if (bucket.id().at() != null) {
                Bucket present =
                        buckets.find(bucket.name()).orElseThrow(() -> new S3ErrorException(S3ErrorCode.NO_SUCH_BUCKET));
                authorizer.authorizePast(context, present, version.key());
            }
            authorizer.authorize(new S3Request.OfObject(context, bucket, version.key()), version);
            return true;
        } catch (S3ErrorException e) {
            if (e.code() != S3ErrorCode.ACCESS_DENIED) {
                throw e;
            }
            return false;
        }
    }

    private static S3RequestContext asRead(
            S3RequestContext listing, S3Operation read, ObjectVersion version, boolean byVersionId) {
        List<QueryParameters.Parameter> parameters =
                new ArrayList<>(listing.parameters().all());
        parameters.removeIf(parameter -> CONDITION_PARAMETERS.contains(parameter.name()));
        if (byVersionId) {
            parameters.add(
                    new QueryParameters.Parameter("versionId", version.version().value()));
        }
        return new S3RequestContext(
                listing.requestId(),
                listing.received(),
                read,
                listing.origin(),
                listing.headers(),
                new QueryParameters(parameters),
                listing.caller(),
                listing.body());
    }
}
