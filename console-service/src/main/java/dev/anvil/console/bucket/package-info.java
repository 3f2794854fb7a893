/** The list of buckets, and the settings of a bucket. */
@NullMarked
package dev.anvil.console.bucket;

import org.jspecify.annotations.NullMarked;
