package dev.anvil.storage.rpc;

import dev.anvil.runtime.channel.LocalShards;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.storage.drive.LocalDrives;
import io.grpc.StatusException;
import org.springframework.stereotype.Component;

/** Serves the reads of a gateway or worker in the same process. */
@Component
final class LocalShardReader implements LocalShards {
    private final LocalDrives drives;
    private final DirectBufferPool buffers;

    LocalShardReader(LocalDrives drives, DirectBufferPool buffers) {
        this.drives = drives;
        this.buffers = buffers;
    }

    @Override
    public Units read(Request request) throws StatusException {
        try {
            UnitCursor units = new UnitCursor(drives, request, buffers);
            return () -> next(units);
        } catch (RuntimeException e) {
            throw StorageFailureMapping.toStatus(e);
        }
    }

    private static Unit next(UnitCursor units) throws StatusException {
        try {
            UnitCursor.ReadUnit read = units.next();
            return new Unit(read.unit().stripe(), read.unit().buffer(), read::close);
        } catch (RuntimeException e) {
            throw StorageFailureMapping.toStatus(e);
        }
    }
}
