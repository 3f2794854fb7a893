/** The calls to the metadata and membership services of the instance. */
@NullMarked
package dev.anvil.standalone.peer;

import org.jspecify.annotations.NullMarked;
