/**
 * The catalogue's model of objects, multipart uploads and blobs, and the ports through which services use it. The
 * metadata service stores these records, gateways and workers read them.
 */
@NullMarked
package dev.anvil.catalogue;

import org.jspecify.annotations.NullMarked;
