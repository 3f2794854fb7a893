/**
 * Writes, reads and repairs blobs that are distributed over many drives. A blob is divided into stripes of {@code k}
 * units. Each unit is stored on a drive of its own, together with {@code m} parity units, and any {@code k} of them are
 * sufficient to reconstruct the stripe; small blobs are stored as whole copies. Only this package knows stripes: the
 * catalogue has no notion of them, and the drives have no notion of blobs.
 *
 * <p>Always: the memory is limited by {@link dev.anvil.blob.BlobIoSettings}, whatever the size of a blob; every byte
 * that reaches a sink was verified by a checksum; every wait has a timeout; a shard id is never used twice. The port to
 * the drives is {@link dev.anvil.blob.DrivesClient}; {@code dev.anvil.blob.peer} implements it with gRPC.
 */
@NullMarked
package dev.anvil.blob;

import org.jspecify.annotations.NullMarked;
