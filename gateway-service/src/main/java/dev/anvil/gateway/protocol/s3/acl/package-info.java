/**
 * Access control lists in headers, requests and responses.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Conditions of policies see the retention or the legal hold that the document of a request sets, whatever its
 *       headers say (CrossTenantAccessTest).
 *   <li>A bucket policy that allows an upload does not allow tags, ACLs, retention or legal holds without their own
 *       permissions (AdditionalPermissionsTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.s3.acl;

import org.jspecify.annotations.NullMarked;
