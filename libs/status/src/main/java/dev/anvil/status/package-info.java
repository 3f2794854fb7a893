/** What servers and clients both derive from the messages of the admin API: nodes, space, traffic and redundancy. */
@NullMarked
package dev.anvil.status;

import org.jspecify.annotations.NullMarked;
