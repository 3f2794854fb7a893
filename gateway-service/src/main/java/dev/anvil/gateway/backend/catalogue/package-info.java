/**
 * The interfaces of the catalogues, which {@code peer} implements with gRPC and tests implement in memory. Every method
 * is one call with one deadline. It returns a result or throws a {@code ServiceFailure} whose reason determines the S3
 * error. Only the implementation repeats failed calls.
 *
 * <p>The records of buckets, objects and uploads are those of {@code libs/catalogue}. {@code Tenant}, {@code
 * Credential} and {@code Role} are here, because they contain only what the decision about a request needs. The
 * metadata service has records of its own for the administration of identities.
 */
@NullMarked
package dev.anvil.gateway.backend.catalogue;

import org.jspecify.annotations.NullMarked;
