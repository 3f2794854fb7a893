/**
 * Put, get, copy and delete, with their permissions, quotas, defaults and commits. Every protocol translates its
 * requests to these operations. Begin with {@link dev.anvil.gateway.operation.object.ObjectPut}.
 */
@NullMarked
package dev.anvil.gateway.operation.object;

import org.jspecify.annotations.NullMarked;
