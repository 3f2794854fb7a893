/** The calls between the nodes that share the included PostgreSQL. */
@NullMarked
package dev.anvil.postgres.member.rpc;

import org.jspecify.annotations.NullMarked;
