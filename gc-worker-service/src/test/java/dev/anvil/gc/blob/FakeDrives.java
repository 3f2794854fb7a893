package dev.anvil.gc.blob;

import dev.anvil.blob.DrivesClient;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.blob.ShardWriter;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Drives in memory that can be made unreachable. */
public final class FakeDrives implements DrivesClient {
    public final Map<DriveId, Set<ShardId>> shards = new LinkedHashMap<>();
    public final Set<DriveId> unreachable = new HashSet<>();
    public final Set<ShardDeletionReason> reasons = new HashSet<>();

    /** The drives that received deletions, in order. */
    public final List<DriveId> deletions = new ArrayList<>();

    /** Runs at each deletion. */
    public Runnable onDelete = () -> {};

    public DriveId add(ShardId... held) {
        DriveId drive = DriveId.create();
        shards.put(drive, new TreeSet<>(List.of(held)));
        return drive;
    }

    public Set<ShardId> on(DriveId drive) {
        return shards.computeIfAbsent(drive, _ -> new TreeSet<>());
    }

    public int count() {
        return shards.values().stream().mapToInt(Set::size).sum();
    }

    @Override
    public boolean isLikelyReachable(DriveId drive) {
        return !unreachable.contains(drive);
    }

    @Override
    public ShardWriter write(DriveId drive, ShardId shard, Duration timeout, SilenceTimer silenceTimer) {
        throw new UnsupportedOperationException("nothing here writes");
    }

    @Override
    public ShardRead read(ShardUnitRange range, ShardRead.Listener listener) {
        throw new UnsupportedOperationException("nothing here reads");
    }

    @Override
    public void delete(DriveId drive, List<ShardId> gone, ShardDeletionReason reason, Duration timeout) {
        if (unreachable.contains(drive)) {
            throw new ShardException(ShardFailure.UNREACHABLE, "no answer");
        }
        onDelete.run();
        synchronized (this) {
            reasons.add(reason);
            deletions.add(drive);
            on(drive).removeAll(Set.copyOf(gone));
        }
    }
}
