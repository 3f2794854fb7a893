@NullMarked
package dev.anvil.postgres.server;

import org.jspecify.annotations.NullMarked;
