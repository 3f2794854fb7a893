/**
 * The part of MinIO's administration API that scripts use: users, groups, policies, access keys, and information about
 * the servers. {@code mc admin} and programs with MinIO's library madmin-go are its clients. Operations on users,
 * groups, policies and access keys execute actions of IAM in the account of the caller, and some that only this API can
 * call (MinioAdminActions in the metadata service).
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Only administrators of the installation can use MinIO's administration API and its paths for metrics. Other
 *       users can only manage their own access keys, which never have more permissions or a longer life than the key
 *       that creates them (MinioAdminOperationsTest, MinioMetricsEndpointTest, IamApiTest, IamIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.minio;

import org.jspecify.annotations.NullMarked;
