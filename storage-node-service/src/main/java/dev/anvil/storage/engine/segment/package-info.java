/** The format of segments: records with their headers, and the footer that lists them. */
@NullMarked
package dev.anvil.storage.engine.segment;

import org.jspecify.annotations.NullMarked;
