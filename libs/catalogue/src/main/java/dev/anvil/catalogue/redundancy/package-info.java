/** How many failures the stored blobs survive: the state of the drives, and the result of counting the blobs. */
@NullMarked
package dev.anvil.catalogue.redundancy;

import org.jspecify.annotations.NullMarked;
