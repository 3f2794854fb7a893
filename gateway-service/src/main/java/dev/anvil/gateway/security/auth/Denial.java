package dev.anvil.gateway.security.auth;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.model.TenantId;
import dev.anvil.policy.DecisionReason;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import org.jspecify.annotations.Nullable;

/**
 * Why policies have denied a request. It is for the logs and the administrators of the tenant; the client learns only
 * that access is denied, and the advice.
 *
 * @param action the missing permission, such as {@code s3:GetObject}
 * @param allowable whether a further policy of the caller would allow the action
 * @param advice for a caller whom a bucket policy locks out, or null
 */
public record Denial(
        String action,
        Resource resource,
        DecisionReason reason,
        boolean allowable,
        @Nullable String advice) {
    public Denial(String action, Resource resource, DecisionReason reason, boolean allowable) {
        this(action, resource, reason, allowable, null);
    }

    /** Carries a denial as the cause of an error. */
    private static final class Cause extends RuntimeException {
        private final transient Denial denial;

        Cause(Denial denial) {
            super(denial.reason().text(), null, false, false);
            this.denial = denial;
        }
    }

    /** Returns the denial that has caused a failure, or null if it has another cause. */
    public static @Nullable Denial of(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof Cause found) {
                return found.denial;
            }
        }
        return null;
    }

    public Throwable asCause() {
        return new Cause(this);
    }

    public S3ErrorException toError() {
        return new S3ErrorException(
                S3ErrorCode.ACCESS_DENIED, addAdviceTo(S3ErrorCode.ACCESS_DENIED.message()), asCause());
    }

    public String addAdviceTo(String message) {
        return advice == null ? message : message + ". " + advice;
    }

    public Denial withReason(String text) {
        return new Denial(action, resource, DecisionReason.of(text), allowable);
    }

    /** Returns whether the tenant may see this denial, which can reveal policies and objects of the bucket. */
    public boolean isVisibleTo(TenantId tenant) {
        Bucket bucket = Authorizer.bucketOf(resource);
        return bucket == null || bucket.isOwnedBy(tenant);
    }

    public String arn() {
        return Authorizer.arnOf(resource);
    }
}
