package dev.anvil.gc.sweep;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardInspector;
import dev.anvil.metadata.v1.ScanCatalogueGrpc;
import dev.anvil.metadata.v1.ScanCatalogueGrpc.ScanCatalogueBlockingStub;
import dev.anvil.metadata.v1.ShardRange;
import dev.anvil.metadata.v1.SummarizeRangeRequest;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardSummary;
import io.grpc.Channel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Compares the summaries of a range of shards in the catalogue and on the drives (ADR 76). */
@Component
public final class RangeComparer {
    private final ScanCatalogueBlockingStub catalogue;
    private final ShardInspector drives;

    /** @param range lists its shards if any drive differs */
    public record Result(ShardRange range, List<DriveId> differing, Map<DriveId, ShardException> silent) {}

    public RangeComparer(Channel metadata, ShardInspector drives) {
        this.catalogue = ScanCatalogueGrpc.newBlockingStub(metadata);
        this.drives = drives;
    }

    public static ShardRange.OnDrive expectedOn(DriveId drive, ShardRange range) {
        return range.getDrivesOrDefault(drive.toString(), ShardRange.OnDrive.getDefaultInstance());
    }

    /** A stored summary differs after every deletion, so a difference counts only if the present rows confirm it. */
    public Result compare(long fromMillis, Set<DriveId> asked) {
        Result first = compare(fromMillis, asked, false);
        return first.range().getStored() && !first.differing().isEmpty() ? compare(fromMillis, asked, true) : first;
    }

    private Result compare(long fromMillis, Set<DriveId> asked, boolean refresh) {
        SummarizeRangeRequest request = SummarizeRangeRequest.newBuilder()
                .setFromMillis(fromMillis)
                .setRefresh(refresh)
                .build();
        ShardRange range = callOnce(() -> catalogue.summarizeRange(request));
        List<DriveId> differing = new ArrayList<>();
        Map<DriveId, ShardException> silent = new HashMap<>();
        for (DriveId drive : asked) {
            ShardRange.OnDrive expected = expectedOn(drive, range);
            ShardSummary summary = new ShardSummary(expected.getCount(), expected.getHash());
            try {
                if (!drives.matches(drive, fromMillis, range.getUntilMillis(), summary)) {
                    differing.add(drive);
                }
            } catch (ShardException e) {
                silent.put(drive, e);
            }
        }
        return new Result(range, differing, silent);
    }
}
