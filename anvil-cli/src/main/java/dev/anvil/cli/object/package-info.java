/** Commands for buckets and objects. Data is streamed and never kept in memory as a whole. */
@NullMarked
package dev.anvil.cli.object;

import org.jspecify.annotations.NullMarked;
