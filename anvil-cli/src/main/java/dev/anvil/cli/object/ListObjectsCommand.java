package dev.anvil.cli.object;

import dev.anvil.api.v1.Bucket;
import dev.anvil.api.v1.ListObjectVersionsResponse;
import dev.anvil.api.v1.ListObjectsResponse;
import dev.anvil.api.v1.ObjectSummary;
import dev.anvil.api.v1.ObjectVersionSummary;
import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.StandardStream;
import dev.anvil.cli.output.Table;
import dev.anvil.cli.output.TextStyle;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.ObjectServiceClient;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists buckets, objects or versions. */
@Command(
        name = "ls",
        description = "List buckets, or the objects in a folder.",
        footer = {"", "Examples:", "  anvil ls", "  anvil ls photos/2026", "  anvil ls --versions photos/cat.jpg"})
public final class ListObjectsCommand implements Callable<Integer> {
    @Parameters(
            arity = "0..1",
            paramLabel = "BUCKET[/PREFIX]",
            converter = ObjectReference.WithPrefix.class,
            description = "A bucket, a folder, or the beginning of keys.")
    private @Nullable ObjectReference location;

    @Option(
            names = {"-r", "--recursive"},
            description = "Include the objects in folders.")
    private boolean recursive;

    @Option(names = "--versions", description = "List all versions and delete markers.")
    private boolean versions;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "10000",
            description = "The maximum number of entries (default: ${DEFAULT-VALUE}).")
    private int limit;

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    /** @param objects objects or versions */
    private record Listing<T>(List<String> folders, List<T> objects, boolean complete) {
        boolean isOnly(String folder) {
            return objects.isEmpty() && folders.equals(List.of(folder));
        }

        Listing<T> first(int count) {
            if (folders.size() + objects.size() <= count) {
                return this;
            }
            int kept = Math.min(count, folders.size());
            return new Listing<>(folders.subList(0, kept), objects.subList(0, count - kept), false);
        }
    }

    @Override
    public Integer call() {
        ObjectReference prefix = location;
        if (prefix == null) {
            return listBuckets();
        }
        try (GatewayConnection server = connection.open()) {
            if (versions) {
                Listing<ObjectVersionSummary> listing =
                        list(prefix, key -> versions(server.objects(), prefix.bucket(), key));
                output.show(listing, () -> versionText(listing));
            } else {
                Listing<ObjectSummary> listing = list(prefix, key -> objects(server.objects(), prefix.bucket(), key));
                output.show(listing, () -> text(listing));
            }
        }
        return 0;
    }

    private int listBuckets() {
        List<Bucket> buckets;
        try (GatewayConnection server = connection.open()) {
            buckets = Listings.ownBuckets(server.buckets(), "").toList();
        }
        output.show(buckets, () -> {
            Table table = new Table("NAME", "REGION", "CREATED");
            buckets.forEach(bucket -> table.row(
                    TextStyle.FOLDER.cell(bucket.getName()),
                    bucket.getRegion(),
                    HumanReadableText.localTime(MessageTimes.instant(bucket.getCreated()))));
            return buckets.isEmpty() ? "no buckets; create one with `anvil mb NAME`" : table.render();
        });
        return 0;
    }

    /** The name of a folder needs no slash, unless the user can see other keys that begin with it. */
    private <T> Listing<T> list(ObjectReference prefix, Function<String, Listing<T>> request) {
        try {
            Listing<T> listing = request.apply(prefix.key());
            if (!listing.isOnly(prefix.folder())) {
                return listing.first(Math.max(1, limit));
            }
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.PERMISSION_DENIED
                    || prefix.key().equals(prefix.folder())) {
                throw e;
            }
        }
        return request.apply(prefix.folder()).first(Math.max(1, limit));
    }

    private Listing<ObjectSummary> objects(ObjectServiceClient server, String bucket, String prefix) {
        List<String> folders = new ArrayList<>();
        List<ObjectSummary> objects = new ArrayList<>();
        String token = "";
        do {
            ListObjectsResponse page = server.list(bucket, prefix, recursive ? "" : "/", token);
            folders.addAll(page.getCommonPrefixesList());
            objects.addAll(page.getObjectsList());
            token = page.getNextPageToken();
        } while (!token.isEmpty() && folders.size() + objects.size() < limit);
        return new Listing<>(folders, objects, token.isEmpty());
    }

    private Listing<ObjectVersionSummary> versions(ObjectServiceClient server, String bucket, String prefix) {
        List<String> folders = new ArrayList<>();
        List<ObjectVersionSummary> entries = new ArrayList<>();
        ListObjectVersionsResponse page = ListObjectVersionsResponse.getDefaultInstance();
        do {
            page = server.versions(
                    bucket, prefix, recursive ? "" : "/", page.getNextKeyMarker(), page.getNextVersionMarker());
            folders.addAll(page.getCommonPrefixesList());
            entries.addAll(page.getVersionsList());
        } while (page.getMore() && folders.size() + entries.size() < limit);
        return new Listing<>(folders, entries, !page.getMore());
    }

    private static String text(Listing<ObjectSummary> listing) {
        Table table = new Table("SIZE", "LAST MODIFIED", "KEY");
        listing.folders().forEach(folder -> table.row("-", "-", TextStyle.FOLDER.cell(folder)));
        long bytes = 0;
        for (ObjectSummary object : listing.objects()) {
            table.row(
                    new HumanReadableBytes(object.getSize()),
                    HumanReadableText.localTime(MessageTimes.instant(object.getLastModified())),
                    object.getKey());
            bytes += object.getSize();
        }
        return withTotals(table, listing, "object", bytes);
    }

    private static String versionText(Listing<ObjectVersionSummary> listing) {
        Table table = new Table("SIZE", "LAST MODIFIED", "VERSION", "STATE", "KEY");
        listing.folders().forEach(folder -> table.row("-", "-", "-", "-", TextStyle.FOLDER.cell(folder)));
        long bytes = 0;
        for (ObjectVersionSummary version : listing.objects()) {
            TextStyle.Cell state =
                    version.getLatest() ? TextStyle.GOOD.cell("current") : TextStyle.FAINT.cell("earlier");
            table.row(
                    version.getDeleteMarker()
                            ? "-"
                            : new HumanReadableBytes(version.getObject().getSize()),
                    HumanReadableText.localTime(
                            MessageTimes.instant(version.getObject().getLastModified())),
                    version.getVersionId(),
                    version.getDeleteMarker() ? TextStyle.WARNING.cell("deleted") : state,
                    version.getObject().getKey());
            bytes += version.getObject().getSize();
        }
        return withTotals(table, listing, "version", bytes);
    }

    private static String withTotals(Table table, Listing<?> listing, String noun, long bytes) {
        if (listing.folders().isEmpty() && listing.objects().isEmpty()) {
            return "no " + noun + "s";
        }
        String totals = (listing.folders().isEmpty()
                        ? ""
                        : HumanReadableText.count(listing.folders().size(), "folder") + ", ")
                + HumanReadableText.count(listing.objects().size(), noun) + ", " + new HumanReadableBytes(bytes);
        return table.render()
                + (listing.complete()
                        ? TextStyle.FAINT.on(StandardStream.OUT, totals)
                        : TextStyle.WARNING.on(StandardStream.OUT, "more " + noun + "s exist: increase --limit"));
    }
}
