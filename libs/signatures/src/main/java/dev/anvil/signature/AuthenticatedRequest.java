package dev.anvil.signature;

import dev.anvil.s3.http.RequestHeaders;
import org.jspecify.annotations.Nullable;

/**
 * The result of authentication.
 *
 * @param signer the owner of the access key, or null if the request is anonymous
 * @param signingMode how the signature covers the body
 * @param headers the sent headers and those in a presigned URL; all later code must read these
 * @param presignedWithSigV2 whether the request is a URL presigned with signature version 2, which covers few
 *     parameters
 */
public record AuthenticatedRequest<O>(
        @Nullable O signer, PayloadSigningMode signingMode, RequestHeaders headers, boolean presignedWithSigV2) {}
