package dev.anvil.cli.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.DeletedBucket;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListDeletedBucketsRequest;
import dev.anvil.api.v1.UndeleteBucketRequest;
import dev.anvil.cli.argument.BucketNameConverter;
import dev.anvil.cli.argument.PointInTimeConverter;
import dev.anvil.cli.output.Table;
import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists deleted buckets, and brings one back. */
@Command(name = "undelete", description = "Bring a deleted bucket back with its objects, or list the deleted buckets.")
public final class UndeleteBucketCommand implements Callable<Integer> {
    @Mixin
    private final HistoryCommandMixin history = new HistoryCommandMixin();

    @Parameters(
            paramLabel = "BUCKET",
            arity = "0..1",
            converter = BucketNameConverter.class,
            description = "The deleted bucket. Without it, the command lists the buckets that can be brought back.")
    private @Nullable String bucket;

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            converter = PointInTimeConverter.class,
            description =
                    "Bring back only the objects that were deleted after this time (default: all that the history has).")
    private @Nullable PointInTime since;

    @Override
    public Integer call() {
        String name = bucket;
        return name == null ? list() : history.send(server -> undelete(server, name));
    }

    private int list() {
        List<DeletedBucket> buckets =
                history.send(server -> server.listDeletedBuckets(ListDeletedBucketsRequest.getDefaultInstance())
                        .getBucketsList());
        return history.show(buckets, () -> {
            Table table = new Table("NAME", "DELETED", "KEPT UNTIL");
            buckets.forEach(each -> table.row(
                    each.getName(),
                    HistoryOutputFormatter.time(each.getDeleted()),
                    HistoryOutputFormatter.time(each.getExpires())));
            return buckets.isEmpty()
                    ? "no deleted buckets are kept"
                    : table.render() + "to bring one back: " + history.command("bucket", "undelete", "NAME");
        });
    }

    private int undelete(HistoryServiceBlockingStub server, String name) {
        var _ = server.undeleteBucket(
                UndeleteBucketRequest.newBuilder().setBucket(name).build());
        BucketChange undeleted;
        try {
            undeleted = ChangeMixin.run(
                    PlannedChange.undelete(
                            server, ObjectSelection.wholeBucket(name), since == null ? "" : since.toString()),
                    name);
        } catch (StatusRuntimeException e) {
            throw new CommandFailure(
                    "bucket " + name + " is back, but still empty (" + e.getMessage()
                            + "). To bring its objects back, run: "
                            + history.command("undelete", "--recursive", name)
                            + (RefusalReasonTrailer.isEncryptionRefused(e) ? " --keep-encryption" : ""),
                    e);
        }
        return history.show(
                new ChangeMixin.Report(name, undeleted, null),
                () -> "brought back bucket " + name + " with " + HumanReadableText.count(undeleted.getAdded(), "object")
                        + " (" + new HumanReadableBytes(undeleted.getBytes()) + ")"
                        + "\nif it had replication or a snapshot schedule, set them up again: they ended with its deletion");
    }
}
