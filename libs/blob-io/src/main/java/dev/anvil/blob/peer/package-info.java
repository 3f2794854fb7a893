/**
 * Access to drives by gRPC ({@code anvil.storage.v1}). Each drive has a connection of its own, so that a slow disk does
 * not delay others. One long-lived stream carries the units of all shards that are being written, and every shard that
 * is read has a stream of its own.
 *
 * <p>Always: callbacks run on the event loop of the connection and never block; data is copied once between heap and
 * socket; a unit whose checksum does not match is never passed on. Generated protobuf types are used in this package
 * only.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Retries and hedged reads have a budget, so that a slow or unavailable service receives little more load than
 *       usual (CatalogueCallExecutorTest, HedgingTest, DriveWriteStreamTest, GrpcShardReadTest).
 * </ul>
 */
@NullMarked
package dev.anvil.blob.peer;

import org.jspecify.annotations.NullMarked;
