package dev.anvil.cli.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListDeletedBucketsRequest;
import dev.anvil.api.v1.UndoRequest;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.connection.S3Profile;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;

/** The options that all commands of this package have, and their connection to the server. */
final class HistoryCommandMixin {
    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    GatewayConnection open() {
        return connection.open();
    }

    <T> T send(Function<HistoryServiceBlockingStub, T> request) {
        try (GatewayConnection server = open()) {
            return request.apply(server.history());
        }
    }

    /** Runs the calls of a command that brings objects back. Says how to get a deleted bucket back. */
    <T> T withBucket(String bucket, Function<GatewayConnection, T> calls) {
        try (GatewayConnection server = open()) {
            try {
                return calls.apply(server);
            } catch (StatusRuntimeException e) {
                if (isNoSuchBucket(e) && isDeleted(server.history(), bucket)) {
                    throw new CommandFailure(
                            "the bucket " + bucket + " was deleted. To bring it back with its objects, run: "
                                    + command("bucket", "undelete", bucket),
                            e);
                }
                throw e;
            }
        }
    }

    private static boolean isNoSuchBucket(StatusRuntimeException failure) {
        return RefusalReasonTrailer.reasonOf(failure).equals("NO_SUCH_BUCKET");
    }

    /** A missing snapshot is refused for the same reason, and a new bucket can have the name of a deleted one. */
    private static boolean isDeleted(HistoryServiceBlockingStub server, String bucket) {
        boolean listed = false;
        try {
            listed = server.listDeletedBuckets(ListDeletedBucketsRequest.getDefaultInstance()).getBucketsList().stream()
                    .anyMatch(deleted -> deleted.getName().equals(bucket));
            var _ = server.getHistory(
                    GetHistoryRequest.newBuilder().setBucket(bucket).build());
            return false;
        } catch (StatusRuntimeException e) {
            return listed && isNoSuchBucket(e);
        }
    }

    /** See {@link ConsentMixin#permits}. */
    boolean permits(ConsentMixin consent, Function<HistoryServiceBlockingStub, String> loss) {
        return consent.permits(output, () -> send(loss));
    }

    S3Profile s3() {
        return connection.s3();
    }

    /** Prints the result, and returns the exit code for success. */
    int show(Object result, Supplier<String> text) {
        output.show(result, text);
        return 0;
    }

    /** Prints lines before the result. */
    void print(String text) {
        output.lines(text);
    }

    /** Returns the command that takes back this change and no other. A restore would also discard all later work. */
    String undoCommand(ObjectSelection objects, BucketChange change) {
        return undoCommand(objects, List.of("--at", HistoryOutputFormatter.argument(change.getPublishedAt())));
    }

    /** Returns the command that sends this request. */
    String undoCommand(UndoRequest request) {
        List<String> options = new ArrayList<>();
        if (!request.getBy().isEmpty()) {
            options.addAll(List.of("--by", request.getBy()));
        }
        options.addAll(List.of("--since", HistoryOutputFormatter.argument(request.getSince())));
        if (!request.getUntil().isEmpty()) {
            options.addAll(List.of("--until", HistoryOutputFormatter.argument(request.getUntil())));
        }
        if (request.getKeepNew()) {
            options.add("--keep-new");
        }
        return undoCommand(
                new ObjectSelection(request.getBucket(), request.getPrefix(), request.getSingleKey()), options);
    }

    String undoCommand(ObjectSelection objects, List<String> options) {
        List<String> arguments = new ArrayList<>(List.of("undo", objects.toString()));
        if (objects.singleKey()) {
            arguments.add("--single-key");
        }
        arguments.addAll(options);
        return command(arguments.toArray(String[]::new));
    }

    /** Returns a command for the same server that can be copied into a shell. */
    String command(String... arguments) {
        return InvokedCommandName.asTyped() + " "
                + Stream.concat(Arrays.stream(arguments), connection.arguments().stream())
                        .map(ShellArgumentQuoter::of)
                        .collect(Collectors.joining(" "));
    }
}
