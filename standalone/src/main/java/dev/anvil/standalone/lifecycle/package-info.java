/**
 * The Spring context that starts the parts of an instance in phases, and stops them in reverse (ADR 1).
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A signal stops an instance also during its start, in the reverse order of the start (InstanceContextTest,
 *       NodeWithoutGatewayIT).
 * </ul>
 */
@NullMarked
package dev.anvil.standalone.lifecycle;

import org.jspecify.annotations.NullMarked;
