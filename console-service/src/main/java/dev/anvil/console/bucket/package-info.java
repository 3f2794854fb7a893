/** The list of buckets, the settings of a bucket, and the names that the command palette finds. */
@NullMarked
package dev.anvil.console.bucket;

import org.jspecify.annotations.NullMarked;
