package dev.anvil.gc.blob;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import java.util.List;
import java.util.Set;

/** Chooses drives for new shards of existing blobs. */
@FunctionalInterface
public interface TargetDriveSelector {
    /** Returns drives that take new shards and hold none of the blob's other shards, best first. */
    List<DriveId> candidates(BlobLayout blob, Set<DriveId> others);
}
