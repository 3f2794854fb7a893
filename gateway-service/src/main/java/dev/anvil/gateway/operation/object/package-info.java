/**
 * Put, get, copy and delete, with their permissions, quotas, defaults and commits. Every protocol translates its
 * requests to these operations. Begin with {@link dev.anvil.gateway.operation.object.ObjectPut}.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Written content is compared with the quota by its real length (GatesTest, QuotaGuardTest).
 *   <li>Permissions, quotas and the defaults of a bucket apply to a write through every protocol, because only the
 *       operations commit (SameRulesTest, LayersTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.operation.object;

import org.jspecify.annotations.NullMarked;
