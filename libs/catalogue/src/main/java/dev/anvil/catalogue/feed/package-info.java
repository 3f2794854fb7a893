/** The change feed of a bucket: its events, and the cursors from which they are read. */
@NullMarked
package dev.anvil.catalogue.feed;

import org.jspecify.annotations.NullMarked;
