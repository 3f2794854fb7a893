/** Forwards connections to PostgreSQL for as long as they are permitted. */
@NullMarked
package dev.anvil.postgres.tunnel;

import org.jspecify.annotations.NullMarked;
