@NullMarked
package dev.anvil.cli.object;

import org.jspecify.annotations.NullMarked;
