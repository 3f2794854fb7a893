@NullMarked
package dev.anvil.gateway.background.replication;

import org.jspecify.annotations.NullMarked;
