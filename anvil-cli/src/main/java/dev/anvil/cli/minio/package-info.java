/**
 * Copies users, buckets and objects from MinIO.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>An import from MinIO changes no bucket that applications use in Anvil, and deletes no version that they have
 *       written there, unless the operator demands it (MinioImportIT).
 *   <li>An import from MinIO activates an access key only if its own policy, and all policies of its user and of the
 *       groups of that user, were copied with their present text (IdentityImportTest, MinioImportIT).
 * </ul>
 */
@NullMarked
package dev.anvil.cli.minio;

import org.jspecify.annotations.NullMarked;
