/** Multipart uploads. A part is stored like an object, and completing an upload is one transaction in the catalogue. */
@NullMarked
package dev.anvil.gateway.protocol.s3.multipart;

import org.jspecify.annotations.NullMarked;
