/** The change feeds of buckets by gRPC, by HTTP, and for MinIO's clients. */
@NullMarked
package dev.anvil.gateway.protocol.feed;

import org.jspecify.annotations.NullMarked;
