package dev.anvil.gateway.s3;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.Set;

/**
 * Refuses changing requests with a header that asks for something and that was not read. Such a request would succeed
 * and do something else: an append would replace the object. Handlers call this after they have read the headers, and
 * before they read the content or change anything.
 */
public final class UnsupportedHeaderCheck {
    private static final String S3_PREFIX = "x-amz-";
    private static final Set<String> CONDITIONS = Set.of("if-match", "if-none-match", "if-unmodified-since");

    /** Headers of S3 that clients send although they ask for nothing. */
    private static final Set<String> WITHOUT_EFFECT = Set.of(
            // Belong to the signature, which is already verified.
            "x-amz-content-sha256",
            "x-amz-date",
            "x-amz-security-token",
            // Describes the client.
            "x-amz-user-agent",
            // Sent with replicas, which other headers describe completely.
            "x-amz-replication-status",
            // MinIO sends it with objects and parts. The checksum in the same request always covers all of their bytes.
            "x-amz-checksum-type",
            // Permit or refine what Anvil does not have: MFA delete, transitions between storage classes, annotations,
            // and policies that a bucket's owner could not change any more.
            "x-amz-mfa",
            "x-amz-transition-default-minimum-object-size",
            "x-amz-object-annotation-directive",
            "x-amz-confirm-remove-self-bucket-access",
            "x-amz-bucket-object-lock-token",
            // Without a validation, the request could only succeed more often.
            "x-amz-skip-destination-validation",
            // The example of an unknown header in the test suite ceph/s3-tests, which AWS accepts.
            "x-amz-foo");

    private UnsupportedHeaderCheck() {}

    public static void require(RequestHeaders headers) {
        for (String name : headers.unread()) {
            if (name.equals("content-range")) {
                throw new S3ErrorException(
                        S3ErrorCode.INVALID_REQUEST,
                        "Content-Range is not allowed in this request, because parts of an object cannot be replaced.");
            }
            if (name.startsWith(S3_PREFIX) && !WITHOUT_EFFECT.contains(name) || CONDITIONS.contains(name)) {
                throw new S3ErrorException(
                                S3ErrorCode.NOT_IMPLEMENTED,
                                "The header '" + name
                                        + "' is not supported in this request. Nothing was changed. Remove the header"
                                        + " if the request has the intended effect without it.")
                        .with("Header", name);
            }
        }
    }
}
