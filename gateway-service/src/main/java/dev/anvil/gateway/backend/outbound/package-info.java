/**
 * Connections to other systems, and the addresses that callers of the API may choose for them.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>An address that is set through the API leads to no loopback, link-local or cloud metadata address, unless a
 *       variable allows its host (EventTargetTest, HostileBrokerTest, LocalAddressFilterTest, ApiTest, EventSenderIT,
 *       TargetClientsTest, LdapDirectoryTest, ForwardIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.backend.outbound;

import org.jspecify.annotations.NullMarked;
