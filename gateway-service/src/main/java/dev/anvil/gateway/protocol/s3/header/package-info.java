/**
 * Headers and parameters that several operations share: conditions, ranges, checksums and metadata. They are parsed to
 * typed values, and invalid ones are refused.
 */
@NullMarked
package dev.anvil.gateway.protocol.s3.header;

import org.jspecify.annotations.NullMarked;
