/** The registration with membership, the only other service that the metadata service calls. */
@NullMarked
package dev.anvil.metadata.peer;

import org.jspecify.annotations.NullMarked;
