package dev.anvil.metadata.blob;

import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.BlobSimulation.Step;
import dev.anvil.metadata.object.ObjectVersionCommitter;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.VersionId;
import java.time.Instant;
import java.util.Deque;
import java.util.List;

/** Gateways that write, copy and delete whole objects. */
final class Writers {
    private final SimulationState state;

    Writers(SimulationState state) {
        this.state = state;
    }

    void put(Deque<Step> rest) {
        Instant created = state.simulatedTime();
        BlobLayout blob = RegionalCatalogue.blob(100, created);
        VersionId id = VersionId.create(created);
        ObjectCommit commit =
                RegionalCatalogue.commit(state.bucket(), state.key(), id, 100, blob, WritePreconditions.NONE);
        write(
                rest,
                blob,
                () -> SimulationState.allowRefusal(
                        () -> new ObjectVersionCommitter(
                                        state.catalogue().database,
                                        RegionalCatalogue.DIGESTS,
                                        new BlobSqlParameters(state.rules()))
                                .commit(commit),
                        "SHARD_TOO_OLD"));
    }

    void copy(Deque<Step> rest) {
        SimulationState.allowRefusal(
                () -> state.catalogue()
                        .commits
                        .copy(RegionalCatalogue.copy(state.bucket(), state.key(), state.bucket(), state.key())),
                "NO_SUCH_KEY");
    }

    void delete(Deque<Step> rest) {
        state.catalogue().delete(state.bucket(), state.key());
    }

    /** Writes the shards in several steps and then commits, for an object or a part. */
    void write(Deque<Step> rest, BlobLayout blob, Runnable commit) {
        List<ShardPlacement> shards = List.copyOf(blob.shards().values());
        rest.add(_ -> state.store(shards.subList(0, 3)));
        rest.add(_ -> state.store(shards.subList(3, shards.size())));
        if (state.random().nextInt(6) == 0) {
            // The client disconnected before the commit was sent, so the gateway may delete the shards.
            rest.add(_ -> state.deleteByWriter(shards));
            return;
        }
        Step send = _ -> {
            state.recordCommit(blob.blob());
            commit.run();
        };
        rest.add(send);
        if (state.random().nextInt(3) == 0) {
            // Simulates a lost answer.
            rest.add(send);
        }
        if (state.ignoresSilentRule()) {
            rest.add(_ -> state.deleteByWriter(shards));
        }
    }
}
