/** Copies versions of objects to other S3 stores. The caller decides which versions, and provides their content. */
@NullMarked
package dev.anvil.copier;

import org.jspecify.annotations.NullMarked;
