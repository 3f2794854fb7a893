/** Forwards connections to PostgreSQL for as long as they are permitted. */
@NullMarked
package dev.anvil.standalone.member.tunnel;

import org.jspecify.annotations.NullMarked;
