/**
 * The gRPC services. A method validates its request and calls a store, which builds the message from its rows. The
 * stores for objects, blobs and buckets return records, which are converted here. Refusals are passed on unchanged.
 */
@NullMarked
package dev.anvil.metadata.rpc;

import org.jspecify.annotations.NullMarked;
