/**
 * Verifies AWS's signature versions 4 and 2 in headers, presigned URLs, forms and chunks. The entry points are {@link
 * dev.anvil.signature.Authenticator} and {@link dev.anvil.signature.PostPolicySignatureVerifier}.
 */
@NullMarked
package dev.anvil.signature;

import org.jspecify.annotations.NullMarked;
