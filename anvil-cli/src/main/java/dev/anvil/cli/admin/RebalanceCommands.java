package dev.anvil.cli.admin;

import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.PauseRebalancingRequest;
import dev.anvil.cli.output.RebalancingProgressFormatter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The commands for the automatic rebalancing. */
@Command(name = "rebalance", description = "Manage the moving of existing objects to new drives and nodes.")
final class RebalanceCommands {
    @Command(name = "status", description = "Show the progress and the expected end.")
    int status(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server -> server.tasks().getRebalancing(GetRebalancingRequest.getDefaultInstance()),
                rebalancing -> RebalancingProgressFormatter.of(rebalancing)
                        + RebalancingProgressFormatter.oldShards(rebalancing)
                                .map(note -> "\n" + note)
                                .orElse(""));
    }

    @Command(name = "pause", description = "Stop moving objects until `resume`. Repairs and drains continue.")
    int pause(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server -> server.tasks()
                        .pauseRebalancing(PauseRebalancingRequest.newBuilder()
                                .setPaused(true)
                                .build()),
                RebalancingProgressFormatter::of);
    }

    @Command(name = "resume", description = "Continue after `pause`.")
    int resume(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server -> server.tasks()
                        .pauseRebalancing(PauseRebalancingRequest.newBuilder()
                                .setPaused(false)
                                .build()),
                RebalancingProgressFormatter::of);
    }
}
