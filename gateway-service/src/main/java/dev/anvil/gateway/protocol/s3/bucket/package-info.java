/**
 * Operations on buckets and their settings. The catalogue stores each setting as a document, which is interpreted where
 * it is used.
 */
@NullMarked
package dev.anvil.gateway.protocol.s3.bucket;

import org.jspecify.annotations.NullMarked;
