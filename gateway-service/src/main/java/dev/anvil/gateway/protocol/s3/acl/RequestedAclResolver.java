package dev.anvil.gateway.protocol.s3.acl;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.security.acl.Acl;
import dev.anvil.gateway.security.acl.AclJsonCodec;
import dev.anvil.gateway.security.acl.CannedAcl;
import dev.anvil.gateway.security.acl.Grantee;
import dev.anvil.gateway.security.acl.ObjectOwnership;
import dev.anvil.gateway.security.auth.BucketAccessControl;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Determines the access control list that a request sets, within the limits of the bucket's ownership and public access
 * settings.
 */
@Component
public final class RequestedAclResolver {
    private static final int MAX_DOCUMENT_BYTES = 256 * 1024;

    private final GranteeLookup grantees;
    private final S3RequestAuthorizer authorizer;

    RequestedAclResolver(TenantSource tenants, S3RequestAuthorizer authorizer) {
        this.grantees = new GranteeLookup(tenants);
        this.authorizer = authorizer;
    }

    /**
     * Returns the list as the catalogue stores it. Null means that the object belongs to the bucket's owner and is
     * private, which is the usual case.
     */
    public @Nullable String ofNewObject(S3RequestContext context, Bucket bucket) {
        BucketAccessControl accessControl = authorizer.accessControlOf(bucket);
        Optional<AclHeaders> aclHeaders = AclHeaders.of(context.headers());
        if (accessControl.ignoresAcls()) {
            aclHeaders.ifPresent(RequestedAclResolver::requireBucketOwnerFullControl);
            return null;
        }
        Grantee.User bucketOwner = BucketAccessControl.owner(bucket);
        Grantee.User owner = ownerOfNewObject(context.caller(), bucketOwner, accessControl, aclHeaders);
        Acl acl = aclHeaders
                .map(headers -> headers.acl(owner, bucketOwner, grantees))
                .orElseGet(() -> Acl.privateTo(owner));
        requireNotPublic(acl, accessControl);
        return acl.equals(Acl.privateTo(bucketOwner)) ? null : AclJsonCodec.encode(acl);
    }

    /** Objects of anonymous writers belong to the bucket's owner, who must be able to read and delete them. */
    private static Grantee.User ownerOfNewObject(
            Caller caller,
            Grantee.User bucketOwner,
            BucketAccessControl accessControl,
            Optional<AclHeaders> aclHeaders) {
        boolean assignedToBucketOwner = accessControl.ownership() == ObjectOwnership.BUCKET_OWNER_PREFERRED
                && aclHeaders
                        .filter(headers -> headers.canned() == CannedAcl.BUCKET_OWNER_FULL_CONTROL)
                        .isPresent();
        return caller instanceof Caller.User user
                        && !assignedToBucketOwner
                        && !user.tenant().canonicalId().equals(bucketOwner.id())
                ? GranteeLookup.user(user.tenant())
                : bucketOwner;
    }

    public Acl ofObject(S3RequestContext context, Bucket bucket, @Nullable Acl current) {
        BucketAccessControl accessControl = authorizer.accessControlOf(bucket);
        Grantee.User bucketOwner = BucketAccessControl.owner(bucket);
        if (accessControl.ignoresAcls()) {
            AclHeaders.of(context.headers())
                    .ifPresentOrElse(RequestedAclResolver::requireBucketOwnerFullControl, () -> {
                        throw notSupported();
                    });
            return Acl.privateTo(bucketOwner);
        }
        return replacement(context, current == null ? bucketOwner : current.owner(), bucketOwner, accessControl);
    }

    public Acl ofBucket(S3RequestContext context, Bucket bucket) {
        BucketAccessControl accessControl = authorizer.accessControlOf(bucket);
        if (accessControl.ignoresAcls()) {
            throw notSupported();
        }
        Grantee.User owner = BucketAccessControl.owner(bucket);
        return replacement(context, owner, owner, accessControl);
    }

    /** Returns empty if the request sets no list; the bucket is private then. */
    public Optional<Acl> ofNewBucket(S3RequestContext context, Tenant creator, Optional<ObjectOwnership> ownership) {
        Grantee.User owner = GranteeLookup.user(creator);
        Optional<Acl> acl = AclHeaders.of(context.headers()).map(aclHeaders -> aclHeaders.acl(owner, owner, grantees));
        if (ownership.filter(ObjectOwnership.BUCKET_OWNER_ENFORCED::equals).isPresent()
                && acl.filter(list -> !list.isPrivate()).isPresent()) {
            throw new S3ErrorException(S3ErrorCode.INVALID_BUCKET_ACL_WITH_OBJECT_OWNERSHIP);
        }
        return acl.filter(list -> !list.equals(Acl.privateTo(owner)));
    }

    private Acl replacement(
            S3RequestContext context, Grantee.User owner, Grantee.User bucketOwner, BucketAccessControl accessControl) {
        Optional<AclHeaders> aclHeaders = AclHeaders.of(context.headers());
        byte[] document = context.body().readFully(MAX_DOCUMENT_BYTES);
        if (aclHeaders.isPresent() && document.length > 0) {
            throw new S3ErrorException(S3ErrorCode.UNEXPECTED_CONTENT);
        }
        Acl acl = aclHeaders
                .map(headers -> headers.acl(owner, bucketOwner, grantees))
                .orElseGet(() -> ofDocument(document, owner));
        requireNotPublic(acl, accessControl);
        return acl;
    }

    private Acl ofDocument(byte[] document, Grantee.User owner) {
        if (document.length == 0) {
            throw new S3ErrorException(S3ErrorCode.MISSING_SECURITY_HEADER);
        }
        return AclXml.read(document, owner, grantees);
    }

    private static void requireNotPublic(Acl acl, BucketAccessControl accessControl) {
        if (accessControl.publicAccessBlock().blockPublicAcls() && acl.isPublic()) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED);
        }
    }

    /** Accepts the canned list bucket-owner-full-control although lists are disabled, because it has no effect. */
    private static void requireBucketOwnerFullControl(AclHeaders aclHeaders) {
        if (aclHeaders.canned() != CannedAcl.BUCKET_OWNER_FULL_CONTROL) {
            throw notSupported();
        }
    }

    private static S3ErrorException notSupported() {
        return new S3ErrorException(S3ErrorCode.ACCESS_CONTROL_LIST_NOT_SUPPORTED);
    }
}
