package dev.anvil.cli.history;

import dev.anvil.cli.output.HumanReadableBytes;
import dev.anvil.cli.output.HumanReadableText;
import dev.anvil.cli.output.StatusLine;
import dev.anvil.cli.output.Table;
import dev.anvil.client.ObjectEntry;
import dev.anvil.client.ObjectEntryPage;
import dev.anvil.client.ObjectServiceClient;
import dev.anvil.client.history.Difference;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.HistoryServiceClient;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.model.PointInTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The {@code --limit} option, and the list of differences that it limits. */
final class DifferenceListMixin {
    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "The maximum number of objects to list (default: ${DEFAULT-VALUE}). The totals include all.")
    private int limit;

    DifferencePages.Summary summarize(DifferencePages pages) {
        try (StatusLine status = new StatusLine()) {
            return pages.summarize(Math.max(0, limit), found -> {
                status.show("comparing: " + HumanReadableText.count(found, "difference"));
                return true;
            });
        }
    }

    /** Returns the differences between an empty bucket and the objects at a point in time. */
    DifferencePages.Summary summarizeAsAdded(ObjectServiceClient server, ObjectSelection objects, PointInTime at) {
        List<Difference> listed = new ArrayList<>();
        long count = 0;
        long bytes = 0;
        String token = "";
        do {
            ObjectEntryPage page =
                    server.list(objects.bucket() + PointInTime.SEPARATOR + at, objects.prefix(), "", token);
            for (ObjectEntry object : page.objects()) {
                if (!objects.singleKey() || object.key().equals(objects.prefix())) {
                    count++;
                    bytes += object.size();
                    if (listed.size() < limit) {
                        listed.add(new Difference(
                                object.key(), Difference.Kind.ADDED, object.size(), false, false, false));
                    }
                }
            }
            token = page.nextToken();
        } while (!token.isEmpty() && !objects.singleKey());
        return new DifferencePages.Summary(count, 0, 0, bytes, 0, 0, 0, 0, listed, true);
    }

    /** Prints the differences between two states, and returns the exit code. */
    int show(HistoryCommandMixin history, Function<HistoryServiceClient, DifferencePages> request) {
        DifferencePages.Summary summary = history.send(server -> summarize(request.apply(server)));
        return history.show(
                summary,
                () -> summary.objects() == 0
                        ? "no differences"
                        : list(summary) + HistoryOutputFormatter.totals(summary));
    }

    /** Returns complete lines, or nothing if no difference is listed. */
    static String list(DifferencePages.Summary summary) {
        if (summary.differences().isEmpty()) {
            return "";
        }
        Table table = new Table("CHANGE", "SIZE", "KEY");
        for (Difference difference : summary.differences()) {
            table.row(
                    HistoryOutputFormatter.lowerCase(difference.kind())
                            + (difference.conflict() ? ", CONFLICT" : "")
                            + (difference.encryptionRefused() ? ", ENCRYPTION REFUSED" : "")
                            + (difference.grantsRemoved() ? ", grants removed" : ""),
                    new HumanReadableBytes(difference.size()),
                    difference.key());
        }
        return table.render()
                + (summary.omitted() == 0
                        ? ""
                        : "and " + HumanReadableText.count(summary.omitted(), "more object") + ": increase --limit\n");
    }
}
