package dev.anvil.cli.output;

import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.LastBackup;
import dev.anvil.model.redundancy.RedundancyReport;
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
            table.row("catalogue", server(server));
            server.standbys().forEach(standby -> table.row("  copy", standby(standby)));
        }
        if (report.isKnown()) {
            table.row("last backup", backup(report.backup()));
        }
    }

    public static String server(CatalogueServer server) {
        Long free = server.freeBytes();
        return server.place()
                + (server.databases().size() == 1 ? " (" + server.databases().getFirst() + ")" : "")
                + ", " + new HumanReadableBytes(server.sizeBytes()) + " used"
                + (free == null ? "" : ", " + new HumanReadableBytes(free) + " free") + ", " + server.copies();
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

    public static String standby(CatalogueServer.Standby standby) {
        Long lag = standby.lagBytes();
        return standby.place() + ": " + standby.state() + (lag == null ? "" : ", lag " + new HumanReadableBytes(lag))
                + (standby.note().isEmpty() ? "" : "; " + standby.note())
                + (standby.state() == CatalogueServer.Standby.State.CONNECTED
                        ? " (grant pg_monitor to see its state and lag)"
                        : "");
    }

    private static String backup(LastBackup backup) {
        Instant time = backup.time();
        return time == null
                ? "none by Anvil; `anvil up --backup-to FOLDER` creates one every day"
                : HumanReadableText.ago(time) + ", in " + backup.place();
    }
}
