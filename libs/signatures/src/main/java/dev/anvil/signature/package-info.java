/**
 * Verifies AWS's signature versions 4 and 2 in headers, presigned URLs, forms and chunks. The entry points are {@link
 * dev.anvil.signature.Authenticator} and {@link dev.anvil.signature.PostPolicySignatureVerifier}.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>An {@code x-amz-*} parameter in a presigned URL has the effect of the header, or the request is refused
 *       (HoistedHeaderMergerTest, PresignedUrlsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.signature;

import org.jspecify.annotations.NullMarked;
