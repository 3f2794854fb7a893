/** The port to multipart uploads, with its requests and results. */
@NullMarked
package dev.anvil.catalogue.multipart;

import org.jspecify.annotations.NullMarked;
