/** Connects the library {@code managed-postgres} with the settings, the network and the services of this node. */
@NullMarked
package dev.anvil.standalone.database;

import org.jspecify.annotations.NullMarked;
