@NullMarked
package dev.anvil.cli.training;

import org.jspecify.annotations.NullMarked;
