package dev.anvil.cli.admin;

import dev.anvil.admin.v1.GetSweepStateRequest;
import dev.anvil.admin.v1.ResumeSweepRequest;
import dev.anvil.admin.v1.SweepState;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.StatusLine;
import dev.anvil.client.AdminClient;
import dev.anvil.client.CatalogueVerificationResult;
import dev.anvil.client.CatalogueVerificationResult.DriveFindings;
import dev.anvil.client.CatalogueVerifier;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.crypto.LossConfirmation;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The commands for the automatic deletion of garbage. */
@Command(name = "sweep", description = "Manage the deletion of unreferenced shards.")
final class GarbageSweepCommands {
    @Command(name = "status", description = "Show whether the sweep is halted, and why.")
    int status(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server -> server.tasks().getSweepState(GetSweepStateRequest.getDefaultInstance()),
                GarbageSweepCommands::text);
    }

    @Command(
            name = "resume",
            description = "Resume the deletion of shards after a restore of the catalogue.",
            footer = {
                "",
                "The next sweep deletes all shards that the restored catalogue does not refer to: objects that were written after",
                "the backup are lost. Restore a newer backup first, if there is one."
            })
    int resume(@Mixin AdminCommandMixin admin, @Mixin ConsentMixin consent) {
        if (!admin.permits(consent, GarbageSweepCommands::loss)) {
            return 0;
        }
        return admin.run(
                server -> server.tasks()
                        .resumeSweep(ResumeSweepRequest.newBuilder()
                                .setLossConfirmation(admin.confirmLoss(LossConfirmation.SWEEP))
                                .build()),
                state -> state.getHalted() ? text(state) : "the sweep has resumed");
    }

    private static String loss(AdminClient server) {
        if (!server.tasks()
                .getSweepState(GetSweepStateRequest.getDefaultInstance())
                .getHalted()) {
            return "";
        }
        try (StatusLine status = new StatusLine()) {
            CatalogueVerificationResult found = new CatalogueVerifier(server, 0, status::show).run();
            long shards =
                    found.drives().stream().mapToLong(DriveFindings::orphaned).sum();
            long bytes = found.drives().stream()
                    .mapToLong(DriveFindings::orphanedBytes)
                    .sum();
            return "The sweep will delete " + HumanReadableText.count(shards, "shard") + " ("
                    + new HumanReadableBytes(bytes)
                    + ") that this catalogue does not know. A newer backup or copy of it may need them."
                    + (found.silent().isEmpty()
                            ? ""
                            : "\nThere may be more, because "
                                    + HumanReadableText.count(found.silent().size(), "drive") + " did not answer.");
        }
    }

    private static String text(SweepState state) {
        return state.getHalted()
                ? "halted since " + HumanReadableText.localTime(Instant.ofEpochMilli(state.getHaltedMillis()))
                        + ", because the catalogue was restored from a backup or may lack the latest writes."
                        + " No shards are deleted until `anvil admin sweep resume`"
                : "not halted";
    }
}
