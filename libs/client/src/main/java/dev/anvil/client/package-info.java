/** The connection to a gateway with its generated stubs, and the logic that the command line and the console share. */
@NullMarked
package dev.anvil.client;

import org.jspecify.annotations.NullMarked;
