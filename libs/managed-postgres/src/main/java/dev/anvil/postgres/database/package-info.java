/** Which PostgreSQL server an instance uses, and the move from the included one to another (ADR 33). */
@NullMarked
package dev.anvil.postgres.database;

import org.jspecify.annotations.NullMarked;
