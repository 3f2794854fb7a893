package dev.anvil.cli.history;

import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListObjectsResponse;
import dev.anvil.api.v1.ObjectSummary;
import dev.anvil.cli.output.StatusLine;
import dev.anvil.cli.output.Table;
import dev.anvil.client.ObjectServiceClient;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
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
            AtomicInteger page = new AtomicInteger(1);
            return pages.summarize(Math.max(0, limit), found -> {
                status.show("comparing page " + page.incrementAndGet() + ": "
                        + HumanReadableText.count(found, "difference"));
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
            ListObjectsResponse page =
                    server.list(objects.bucket() + PointInTime.SEPARATOR + at, objects.prefix(), "", token);
            for (ObjectSummary object : page.getObjectsList()) {
                if (!objects.singleKey() || object.getKey().equals(objects.prefix())) {
                    count++;
                    bytes += object.getSize();
                    if (listed.size() < limit) {
                        listed.add(Difference.newBuilder()
                                .setKey(object.getKey())
                                .setKind(Difference.Kind.ADDED)
                                .setSize(object.getSize())
                                .build());
                    }
                }
            }
            token = page.getNextPageToken();
        } while (!token.isEmpty() && !objects.singleKey());
        return new DifferencePages.Summary(count, 0, 0, bytes, 0, 0, 0, 0, 0, listed, true);
    }

    /** Prints the differences between two states, and returns the exit code. */
    int show(HistoryCommandMixin history, Function<HistoryServiceBlockingStub, DifferencePages> request) {
        DifferencePages.Summary summary = history.send(server -> summarize(request.apply(server)));
        return history.show(
                summary,
                () -> summary.objects() == 0
                        ? "no differences"
                        : list(summary, Wording.PAST) + HistoryOutputFormatter.totals(summary, Wording.PAST));
    }

    /** Returns complete lines, or nothing if no difference is listed. */
    static String list(DifferencePages.Summary summary, Wording wording) {
        if (summary.differences().isEmpty()) {
            return "";
        }
        Table table = new Table(wording.heading, "SIZE", "KEY");
        for (Difference difference : summary.differences()) {
            table.row(
                    effect(difference, summary, wording)
                            + (difference.getEncryptionRefused() ? ", ENCRYPTION REFUSED" : "")
                            + (difference.getGrantsRemoved() ? ", without grants" : ""),
                    new HumanReadableBytes(difference.getSize()),
                    difference.getKey());
        }
        return table.render()
                + (summary.omitted() == 0
                        ? ""
                        : "and " + HumanReadableText.count(summary.omitted(), "more object") + ": increase --limit\n");
    }

    private static String effect(Difference difference, DifferencePages.Summary summary, Wording wording) {
        if (difference.getConflict() && summary.skipped() > 0) {
            return "skip, CONFLICT with " + HistoryOutputFormatter.name(difference.getAuthor());
        }
        return wording.verb(difference.getKind()) + (difference.getConflict() ? ", CONFLICT" : "");
    }
}
