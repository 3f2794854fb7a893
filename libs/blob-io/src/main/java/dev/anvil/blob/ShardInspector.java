package dev.anvil.blob;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardSummary;
import java.util.List;
import java.util.Set;

/** Queries drives about shards. Throws {@link ShardException} if a drive does not answer. */
public interface ShardInspector {
    /** Returns those of the shards that the drive lacks or has only in part. */
    Set<ShardId> missing(DriveId drive, List<ShardId> shards);

    /** Returns whether the drive has exactly these shards in a range of times, and knows none to be corrupt. */
    boolean matches(DriveId drive, long fromMillis, long untilMillis, ShardSummary expected);

    /** Returns the damage that the drive has detected itself. */
    Report report(DriveId drive);

    /**
     * @param corrupt the corrupt shards
     * @param epoch the highest epoch of the catalogue that the drive has seen
     */
    record Report(List<ShardId> corrupt, long epoch) {
        public Report {
            corrupt = List.copyOf(corrupt);
        }
    }
}
