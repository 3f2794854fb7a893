package dev.anvil.blob;

import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Passes the bytes of a blob from a reader to a write, with one stripe in memory. */
final class StripedRewriter implements BlobRewriter {
    private final BlobReader reader;
    private final BlobWriter writer;
    private final BlobIoContext context;
    private final InstantSource clock;

    StripedRewriter(BlobReader reader, BlobWriter writer, BlobIoContext context, InstantSource clock) {
        this.reader = reader;
        this.writer = writer;
        this.context = context;
        this.clock = clock;
    }

    @Override
    public BlobLayout copy(
            BlobLayout blob,
            Set<Integer> lost,
            Map<Integer, DriveId> targets,
            DamageListener damage,
            BiConsumer<DriveId, ShardException> refusals) {
        if (!Collections.disjoint(blob.without(lost).drives().values(), targets.values())) {
            throw new IllegalArgumentException("one of " + targets + " already has a shard of blob " + blob.blob());
        }
        return new ShardCopy(context, blob, refusals).write(lost, targets, clock.instant(), damage);
    }

    @Override
    public BlobLayout rewrite(BlobLayout blob, RedundancyScheme scheme, List<DriveId> drives, DamageListener damage) {
        return recreate(blob, scheme, drives, sink -> reader.read(blob, ByteRange.whole(blob.length()), sink, damage));
    }

    @Override
    public BlobLayout recreate(BlobLayout blob, RedundancyScheme scheme, List<DriveId> drives, Content content) {
        if (drives.size() != scheme.shards() || Set.copyOf(drives).size() != drives.size()) {
            throw new IllegalArgumentException(scheme + " needs " + scheme.shards() + " different drives: " + drives);
        }
        // Ids that are derived from the id of the blob would be as old as the blob, which rule C refuses.
        BlobId newIds = BlobId.create(clock.instant());
        WritePlan plan = new WritePlan(scheme, drives);
        AllShards all = new AllShards();
        try (BlobWrite write =
                new BlobWrite(context, newIds, plan, context.settings().unitBytes(), 0, true, all)) {
            all.require(write.remaining());
            write.copy(content);
            all.require(write.remaining());
            BlobLayout written = write.keep();
            if (written.length() != blob.length()) {
                discard(written);
                throw new IllegalStateException("blob " + blob.blob() + " has " + blob.length()
                        + " bytes, but its copy has " + written.length());
            }
            return new BlobLayout(blob.blob(), written.length(), scheme, written.unitBytes(), written.shards());
        } catch (TooFewDrivesException e) {
            throw new ShardException(ShardFailure.UNREACHABLE, String.valueOf(e.getMessage()), e);
        }
    }

    /** The new shards replace a complete blob, so none of them may be missing. */
    private static final class AllShards implements BlobWrite.Supervisor {
        private final List<String> failures = new ArrayList<>();

        void require(WritePlan achieved) {
            if (achieved.drives().size() < achieved.scheme().shards()) {
                throw tooFewDrives(achieved);
            }
        }

        @Override
        public boolean givesUp(DriveId drive, Duration silence, List<DriveId> holders, int neededHolders) {
            return false;
        }

        @Override
        public void onFailure(DriveId drive, ShardException failure, boolean silent) {
            failures.add("drive " + drive + ": " + failure.getMessage());
        }

        @Override
        public ShardException tooFewDrives(WritePlan achieved) {
            return new ShardException(
                    ShardFailure.UNREACHABLE, "not all shards were written: " + String.join("; ", failures));
        }
    }

    @Override
    public void discard(BlobLayout newShards) {
        writer.discard(newShards);
    }
}
