/** Buckets and their settings. */
@NullMarked
package dev.anvil.catalogue.bucket;

import org.jspecify.annotations.NullMarked;
