/** Parsers for names, sizes, times and durations on the command line. */
@NullMarked
package dev.anvil.cli.argument;

import org.jspecify.annotations.NullMarked;
