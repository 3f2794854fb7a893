/**
 * Authentication between services. Every call carries a short-lived proof that the caller knows the cluster secret. The
 * public API of the gateway is exempt, because it has credentials of its own.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Services refuse calls without the cluster secret before they use memory for them (ServiceCredentialTest,
 *       ServicePortTest, MembershipServiceIT).
 * </ul>
 */
@NullMarked
package dev.anvil.runtime.credential;

import org.jspecify.annotations.NullMarked;
