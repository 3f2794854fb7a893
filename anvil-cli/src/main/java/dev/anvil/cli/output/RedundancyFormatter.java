package dev.anvil.cli.output;

import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.LastBackup;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.CatalogueFormatter;
import java.time.Instant;

/** Describes the parts of the report about the redundancy, each in one line. */
public final class RedundancyFormatter {
    private RedundancyFormatter() {}

    /** Adds the report without its warnings to a table of names and values. */
    public static void addRows(RedundancyReport report, Table table) {
        table.row("redundancy", report.text());
        if (report.objects().degraded() > 0) {
            table.row(
                    "degraded",
                    HumanReadableText.count(report.objects().degraded(), "object") + " with "
                            + new HumanReadableBytes(report.objects().degradedBytes()));
        }
        if (report.repair().remaining() > 0) {
            table.row("repair", repair(report.repair()));
        }
        for (CatalogueServer server : report.catalogue()) {
            table.row("catalogue", CatalogueFormatter.server(server));
            server.standbys().forEach(standby -> table.row("  copy", CatalogueFormatter.standby(standby)));
        }
        if (report.isKnown() && !report.isEphemeral()) {
            table.row("last backup", backup(report));
        }
    }

    /** Tells the operator who has added a node what the included catalogue survives with this many nodes. */
    public static String afterJoin(CatalogueServer server, int nodes) {
        if (server.hasFailover()) {
            return "Three nodes have the catalogue, and elect its primary. Any one machine may fail as soon as"
                    + " `anvil status` says \"or 1 node\"; existing objects may have to be rebalanced first.";
        }
        return "Only " + server.host() + " has the catalogue, and no node serves requests while it is down. "
                + (nodes <= 2
                        ? "Two nodes do not survive the loss of a machine: add a third with `anvil join`."
                        : "`anvil status` shows when two more nodes with drives and the role metadata have a copy.");
    }

    private static String repair(RedundancyReport.Repair repair) {
        return 100 * repair.repaired() / repair.total() + " % of " + HumanReadableText.count(repair.total(), "object")
                + (repair.timeLeft().isZero() ? "" : ", done in about " + HumanReadableText.about(repair.timeLeft()));
    }

    private static String backup(RedundancyReport report) {
        LastBackup backup = report.backup();
        if (backup.isNotSetUp()) {
            return report.catalogue().stream().anyMatch(CatalogueServer::isExternal)
                    ? "none by Anvil; schedule `anvil backup create`, see docs/operations/backup.md"
                    : "none by Anvil; `anvil up --backup-to FOLDER` creates one every day";
        }
        Instant time = backup.time();
        return time == null
                ? "none has finished yet"
                : HumanReadableText.ago(time, Instant.now()) + ", in " + backup.place()
                        + (backup.hasContents() ? "" : " (catalogue only)");
    }
}
