package dev.anvil.gateway.protocol.sts;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.HistoryPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.gateway.security.auth.StsSession;
import dev.anvil.model.AdminRole;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.runtime.failure.RefusalReason;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/**
 * Issues temporary credentials for the objects of one branch. They are a session of the caller with an additional
 * session policy, so they never allow more than the caller may do, and end with its access key, role or session.
 */
@Component
public final class BranchCredentialIssuer {
    private static final String ALLOW_ALL = """
            {"Statement":{"Effect":"Allow","Action":"*","Resource":"*"}}""";

    /** Must not be logged. */
    public record Credentials(StsSession session, String token) {
        @Override
        public String toString() {
            return session.toString();
        }
    }

    private final CredentialIssuer issuer;

    public BranchCredentialIssuer(SessionTokenCodec tokens, InstantSource clock) {
        this.issuer = new CredentialIssuer(tokens, new SecureRandom(), clock);
    }

    /** Returns what the caller must be allowed to do in a branch that does not exist yet. */
    public static List<HistoryPermission> permissions(Bucket base, BucketName name) {
        Bucket branch = new Bucket(
                BucketId.create(),
                name,
                base.tenant(),
                base.ownerId(),
                base.ownerName(),
                base.region(),
                base.created(),
                Map.of());
        Resource keys = new Resource.OfAllKeys(branch, "");
        return List.of(
                new HistoryPermission(
                        RequiredPermission.of(ShortAction.OBJECT_LIST), new Resource.OfPrefix(branch, "")),
                new HistoryPermission(RequiredPermission.of(ShortAction.OBJECT_READ), keys),
                new HistoryPermission(RequiredPermission.of(ShortAction.OBJECT_WRITE), keys),
                new HistoryPermission(RequiredPermission.of(ShortAction.OBJECT_DELETE), keys),
                new HistoryPermission(RequiredPermission.of(ShortAction.BUCKET_READ), new Resource.OfBucket(branch)));
    }

    /** Throws before the branch is created if its token would be too long. */
    public void requirePossible(Caller.User caller, Bucket base) {
        issue(caller, base, base.created());
    }

    public Credentials issue(Caller.User caller, Bucket branch, Instant expires) {
        try {
            CredentialIssuer.IssuedCredentials issued = issuer.issue((accessKeyId, secret, now) -> {
                StsSession parent = caller.session() == null
                        ? StsSession.ofAccessKey(caller, accessKeyId, secret, now, expires, List.of())
                        : caller.session();
                List<String> policies =
                        new ArrayList<>(parent.policies().isEmpty() ? List.of(ALLOW_ALL) : parent.policies());
                policies.add(onlyObjectsOf(branch));
                return new StsSession(
                        accessKeyId,
                        secret,
                        // Policies revoke sessions by this time, which must also end those that they have started.
                        parent.issued(),
                        expires.isBefore(parent.expires()) ? expires : parent.expires(),
                        parent.parent(),
                        parent.roleId(),
                        parent.name(),
                        policies,
                        parent.tags(),
                        parent.transitiveTags(),
                        parent.startedBy(),
                        parent.startingKey(),
                        parent.sourceIdentity(),
                        parent.provider(),
                        parent.claims(),
                        AdminRole.NONE);
            });
            return new Credentials(issued.session(), issued.token());
        } catch (AwsQueryException e) {
            throw RefusalReason.INVALID_REQUEST.failure(
                    "the session of the caller has too many policies or tags for credentials of a branch", e);
        }
    }

    /**
     * Consists of denials, which also override bucket policies and access control lists. It names the id, because a
     * later bucket can have the name of the branch.
     */
    private static String onlyObjectsOf(Bucket branch) {
        return """
            {"Statement":[{"Effect":"Deny","Resource":"*","NotAction":["s3:GetObject","s3:GetObjectVersion",\
            "s3:GetObjectAttributes","s3:PutObject","s3:DeleteObject","s3:DeleteObjectVersion","s3:*ObjectTagging",\
            "s3:AbortMultipartUpload","s3:ListMultipartUploadParts","s3:ListBucket*","s3:GetBucketLocation",\
            "s3:GetBucketVersioning"]},\
            {"Effect":"Deny","Action":"*","Resource":"*","Condition":{"StringNotEquals":{"anvil:BucketId":"%s"}}}]}""".formatted(branch.id());
    }
}
