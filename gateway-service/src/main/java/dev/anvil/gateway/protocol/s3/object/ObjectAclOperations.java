package dev.anvil.gateway.protocol.s3.object;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.acl.AclXml;
import dev.anvil.gateway.protocol.s3.acl.RequestedAclResolver;
import dev.anvil.gateway.security.acl.Acl;
import dev.anvil.gateway.security.acl.AclJsonCodec;
import dev.anvil.gateway.security.auth.BucketAccessControl;
import dev.anvil.model.Author;
import dev.anvil.model.VersionId;
import java.util.List;
import org.springframework.stereotype.Component;

/** Serves GetObjectAcl and PutObjectAcl. */
@Component
final class ObjectAclOperations implements S3OperationProvider {
    private final ObjectLookup lookup;
    private final S3RequestAuthorizer authorizer;
    private final RequestedAclResolver acls;
    private final ObjectCatalogue objects;

    ObjectAclOperations(
            ObjectLookup lookup, S3RequestAuthorizer authorizer, RequestedAclResolver acls, ObjectCatalogue objects) {
        this.lookup = lookup;
        this.authorizer = authorizer;
        this.acls = acls;
        this.objects = objects;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onObject(S3Operation.GET_OBJECT_ACL, this::get), onObject(S3Operation.PUT_OBJECT_ACL, this::put));
    }

    /** If lists are disabled, the response grants full control to the bucket's owner. */
    private S3Response get(S3Request.OfObject request) {
        Acl acl = AclJsonCodec.ofObject(lookup.find(request).attributes());
        return AclXml.response(
                acl == null || authorizer.accessControlOf(request.bucket()).ignoresAcls()
                        ? Acl.privateTo(BucketAccessControl.owner(request.bucket()))
                        : acl);
    }

    /** Replaces the list. The owner does not change. */
    private S3Response put(S3Request.OfObject request) {
        ObjectVersion found = lookup.find(request);
        Acl acl = acls.ofObject(request.context(), request.bucket(), AclJsonCodec.ofObject(found.attributes()));
        String document = acl.equals(Acl.privateTo(BucketAccessControl.owner(request.bucket())))
                ? null
                : AclJsonCodec.encode(acl);
        Author author = request.context().caller().author();
        VersionId updated =
                lookup.callForFoundVersion(request, bucket -> objects.putAcl(bucket.id(), found, document, author));
        return S3Response.ok()
                .header(ObjectResponseHeaders.VERSION_ID, ObjectResponseHeaders.versionId(request.bucket(), updated));
    }
}
