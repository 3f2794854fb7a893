/** The change feeds of buckets: reading them, waiting for events, and their upkeep. */
@NullMarked
package dev.anvil.metadata.feed;

import org.jspecify.annotations.NullMarked;
