package dev.anvil.gc.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.blob.ShardInspector;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CorruptShardReporterTest {
    private final DriveId drive = DriveId.create();
    private final List<ShardId> corrupt = new ArrayList<>();
    private final List<List<ShardId>> reports = new ArrayList<>();
    private final List<Long> notedEpochs = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final CorruptShardReporter reporter =
            new CorruptShardReporter(new Placements(), new Drives(), () -> Set.of(drive), () -> now);

    @Test
    void reportsCorruptShardsAgainOnlyAfterAChangeOrAWhile() {
        reporter.reportCorruptShards();
        assertThat(reports).isEmpty();

        corrupt.add(ShardId.create(now));
        reporter.reportCorruptShards();
        reporter.reportCorruptShards();
        assertThat(reports).containsExactly(corrupt);

        corrupt.add(ShardId.create(now));
        reporter.reportCorruptShards();
        assertThat(reports).hasSize(2);

        now = now.plus(Duration.ofMinutes(11));
        reporter.reportCorruptShards();
        assertThat(reports).hasSize(3);
    }

    @Test
    void epochThatSeveralDrivesHaveSeenIsSentOnceInEachRound() {
        DriveId second = DriveId.create();
        Set<DriveId> drives = Set.of(drive, second, DriveId.create());
        CorruptShardReporter ofThree =
                new CorruptShardReporter(new Placements(), new Drives(), () -> drives, () -> now);

        ofThree.reportCorruptShards();
        ofThree.reportCorruptShards();

        assertThat(notedEpochs).containsExactlyInAnyOrder(0L, 0L, 1L, 1L);
    }

    private final class Drives implements ShardInspector {
        @Override
        public Set<ShardId> missing(DriveId asked, List<ShardId> shards) {
            throw new UnsupportedOperationException("only the audit looks for missing shards");
        }

        @Override
        public boolean matches(DriveId asked, long from, long until, ShardSummary expected) {
            throw new UnsupportedOperationException("only the audit and the sweep compare summaries");
        }

        @Override
        public Report report(DriveId asked) {
            return new Report(corrupt, asked.equals(drive) ? 0 : 1);
        }
    }

    private final class Placements implements ShardPlacementClient {
        @Override
        public int noteBroken(DriveId reported, List<ShardId> shards, String reason) {
            reports.add(shards);
            return shards.size();
        }

        @Override
        public void noteSeenEpoch(DriveId reported, long epoch) {
            assertThat(reported.equals(drive)).isEqualTo(epoch == 0);
            notedEpochs.add(epoch);
        }
    }
}
