/**
 * Invitations, with which other machines join the cluster of this one.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>An invitation admits one machine, for a limited time, and only if both machines reach each other. Without its
 *       code nothing can be read from the messages (JoinRequestHandlerTest, JoinIT).
 * </ul>
 */
@NullMarked
package dev.anvil.standalone.join;

import org.jspecify.annotations.NullMarked;
