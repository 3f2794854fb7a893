/** What is stored with a version besides its content: headers, tags, checksums, encryption and object lock. */
@NullMarked
package dev.anvil.catalogue.attribute;

import org.jspecify.annotations.NullMarked;
