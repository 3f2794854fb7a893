package dev.anvil.blob.peer;

import dev.anvil.blob.BufferPool;
import dev.anvil.storage.v1.ReadShardRequest;
import dev.anvil.storage.v1.ShardServiceGrpc;
import dev.anvil.storage.v1.WriteAnswer;
import io.grpc.MethodDescriptor;

/**
 * The gRPC methods of the contract, with marshallers that do not copy data into protobuf objects.
 *
 * @param local whether messages are passed within this process without serialization: then units for the drive must be
 * copied, and units from the drive are used in place
 */
record DriveMethodDescriptors(
        MethodDescriptor<OutgoingFrame, WriteAnswer> writeShards,
        MethodDescriptor<ReadShardRequest, IncomingShardUnit> readShard,
        boolean local) {

    static DriveMethodDescriptors of(BufferPool buffers, boolean local) {
        var write = ShardServiceGrpc.getWriteShardsMethod();
        var read = ShardServiceGrpc.getReadShardMethod();
        return new DriveMethodDescriptors(
                write.toBuilder(new OutgoingFrameMarshaller(local), write.getResponseMarshaller())
                        .build(),
                read.toBuilder(read.getRequestMarshaller(), new IncomingShardUnitMarshaller(buffers, local))
                        .build(),
                local);
    }
}
