@NullMarked
package dev.anvil.postgres.backup;

import org.jspecify.annotations.NullMarked;
