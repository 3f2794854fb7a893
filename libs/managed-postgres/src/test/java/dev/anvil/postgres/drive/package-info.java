@NullMarked
package dev.anvil.postgres.drive;

import org.jspecify.annotations.NullMarked;
