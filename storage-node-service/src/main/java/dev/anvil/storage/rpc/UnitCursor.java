package dev.anvil.storage.rpc;

import com.google.protobuf.ByteString;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.channel.LocalShards;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.storage.drive.LocalDrives;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.engine.UnitData;
import dev.anvil.storage.v1.ReadShardRequest;
import dev.anvil.storage.v1.ShardUnit;

/** Reads the units that a request asks for, one after the other. */
final class UnitCursor {
    /** A verified unit. Closing it returns its memory to the pool. */
    record ReadUnit(UnitData unit, DirectBufferPool.PooledBuffer memory) implements AutoCloseable {
        /** Returns the message without the data. */
        ShardUnit.Builder header() {
            return ShardUnit.newBuilder().setStripe(unit.stripe()).setCrc32C(unit.crc());
        }

        /** Returns the message with a copy of the data. */
        ShardUnit message() {
            return header().setData(ByteString.copyFrom(unit.buffer().duplicate()))
                    .build();
        }

        @Override
        public void close() {
            memory.close();
        }
    }

    private final Drive drive;
    private final ShardId shard;
    private final Urgency urgency;
    private final DirectBufferPool buffers;
    private final int end;
    private int next;

    UnitCursor(LocalDrives drives, ReadShardRequest request, Urgency urgency, DirectBufferPool buffers) {
        this(drives, convert(request, urgency), buffers);
    }

    UnitCursor(LocalDrives drives, LocalShards.Request request, DirectBufferPool buffers) {
        DriveId id = request.shard().drive();
        this.drive = drives.find(id).orElseThrow(() -> StorageFailureMapping.unknownDrive(id));
        request.catalogue().ifPresent(drive::requireCatalogue);
        this.shard = request.shard().shard();
        this.urgency = request.urgency();
        this.buffers = buffers;
        this.next = request.firstStripe();
        // Reading the only unit of a small shard checks that it exists, which saves a lookup.
        this.end =
                next + (next == 0 && request.stripes() == 1 ? 1 : checkedCount(request.stripes(), drive.units(shard)));
    }

    private static LocalShards.Request convert(ReadShardRequest request, Urgency urgency) {
        return new LocalShards.Request(
                new ShardPlacement(
                        IdProtoConverter.drive(request.getDriveId()), IdProtoConverter.shard(request.getShardId())),
                request.getFirstStripe(),
                request.getStripes(),
                IdProtoConverter.stamp(request.getCatalogue()),
                urgency);
    }

    private int checkedCount(int wanted, int units) {
        int count = wanted == 0 ? units - next : wanted;
        if (next < 0 || count < 0 || next > units - count) {
            throw ServiceFailure.invalid("shard " + shard + " has " + units + " units; requested were " + count
                    + " from unit " + next + " on");
        }
        return count;
    }

    boolean hasNext() {
        return next < end;
    }

    /** The caller closes the result. */
    ReadUnit next() {
        DirectBufferPool.PooledBuffer buffer = buffers.newBuffer();
        try (var _ = drive.budget().use(urgency)) {
            return new ReadUnit(drive.read(shard, next++, end, urgency, buffer::take), buffer);
        } catch (RuntimeException e) {
            buffer.close();
            throw e;
        }
    }
}
