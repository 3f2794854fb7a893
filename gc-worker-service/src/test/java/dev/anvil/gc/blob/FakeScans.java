package dev.anvil.gc.blob;

import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardInspector;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.sweep.RangeComparer;
import dev.anvil.metadata.v1.AdvanceSweepRequest;
import dev.anvil.metadata.v1.AdvanceSweepResponse;
import dev.anvil.metadata.v1.ScanCatalogueGrpc;
import dev.anvil.metadata.v1.ShardRange;
import dev.anvil.metadata.v1.SummarizeRangeRequest;
import dev.anvil.metadata.v1.SweepProgress;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.ShardSummary;
import dev.anvil.testkit.FakeChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The summaries of a catalogue and its drives. The first 1,000 seconds are a hundred closed ranges. */
public final class FakeScans implements ShardInspector {
    public final FakeChannel channel = new FakeChannel()
            .on(ScanCatalogueGrpc.getSummarizeRangeMethod(), this::summarize)
            .on(ScanCatalogueGrpc.getAdvanceSweepMethod(), this::advance);
    public final RangeComparer comparer = new RangeComparer(channel, this);
    public final Map<Long, ShardRange> stored = new HashMap<>();
    public final Map<String, SweepProgress> sweeps = new HashMap<>();
    public long abandonedShards;
    public int checkedShards;

    private final FakeCatalogue catalogue;
    private final FakeDrives drives;

    public FakeScans(FakeCatalogue catalogue, FakeDrives drives) {
        this.catalogue = catalogue;
        this.drives = drives;
    }

    private ShardRange summarize(SummarizeRangeRequest request) {
        long from = request.getFromMillis();
        ShardRange known = stored.get(from);
        if (known != null && !request.getRefresh()) {
            return known;
        }
        boolean closed = from < 1_000_000;
        long until = closed ? from + 10_000 : Long.MAX_VALUE;
        ShardRange.Builder range = ShardRange.newBuilder()
                .setFromMillis(from)
                .setUntilMillis(until)
                .setClosed(closed);
        ShardRange.Builder kept = range.clone().setStored(true);
        catalogue.blobs.values().stream()
                .flatMap(blob -> ((BlobStatus.Known) blob).layout().shards().values().stream())
                .filter(slot -> isBetween(slot.shard(), from, until))
                .collect(Collectors.groupingBy(
                        slot -> slot.drive().toString(),
                        Collectors.mapping(ShardPlacement::shard, Collectors.toList())))
                .forEach((drive, shards) -> {
                    var summary = ShardRange.OnDrive.newBuilder()
                            .setCount(shards.size())
                            .setHash(ShardSummary.of(shards).hash());
                    kept.putDrives(drive, summary.build());
                    range.putDrives(
                            drive,
                            summary.addAllShardIds(IdBytesConverter.ofShards(shards))
                                    .build());
                });
        if (closed) {
            stored.put(from, kept.build());
        }
        return range.build();
    }

    private static boolean isBetween(ShardId shard, long from, long until) {
        return shard.createdAt().toEpochMilli() >= from && shard.createdAt().toEpochMilli() < until;
    }

    private AdvanceSweepResponse advance(AdvanceSweepRequest request) {
        if (request.hasProgress()) {
            sweeps.put(request.getDriveId(), request.getProgress());
        }
        abandonedShards -= request.getSettled();
        return AdvanceSweepResponse.newBuilder()
                .setAbandoned(abandonedShards)
                .setProgress(sweeps.getOrDefault(request.getDriveId(), SweepProgress.getDefaultInstance()))
                .build();
    }

    @Override
    public boolean matches(DriveId drive, long from, long until, ShardSummary expected) {
        if (drives.unreachable.contains(drive)) {
            throw new ShardException(ShardFailure.UNREACHABLE, "no answer");
        }
        return expected.equals(ShardSummary.of(drives.on(drive).stream()
                .filter(shard -> isBetween(shard, from, until))
                .toList()));
    }

    @Override
    public Set<ShardId> missing(DriveId drive, List<ShardId> shards) {
        checkedShards += shards.size();
        return shards.stream()
                .filter(shard -> !drives.on(drive).contains(shard))
                .collect(Collectors.toSet());
    }

    @Override
    public Report report(DriveId drive) {
        return new Report(List.of(), 0);
    }
}
