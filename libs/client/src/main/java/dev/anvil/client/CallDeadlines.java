package dev.anvil.client;

import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.api.v1.RequestServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;

/** Gives a deadline to each call that has none, except to the streams of objects, which can have any length. */
final class CallDeadlines implements ClientInterceptor {
    private final long maxSeconds;

    CallDeadlines(long maxSeconds) {
        this.maxSeconds = maxSeconds;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        boolean needsDeadline = options.getDeadline() == null && method.getType() == MethodDescriptor.MethodType.UNARY;
        return next.newCall(
                method,
                needsDeadline
                        ? options.withDeadlineAfter(Math.min(seconds(method), maxSeconds), TimeUnit.SECONDS)
                        : options);
    }

    /** Compares names, because the descriptors of the methods would load all their messages at the start. */
    private static long seconds(MethodDescriptor<?, ?> method) {
        return switch (String.valueOf(method.getBareMethodName())) {
            // These count the shards of a node, which scans the whole catalogue.
            case "CountNodeShards", "GetDrainPreview", "GetRemovalPreview", "SetNodeState" -> 600;
            case "CallIamBatch", "CompleteUpload", "ConfigureBucket", "ReencryptSecrets" -> 300;
            case "DeleteReplication", "PutReplication", "PutReplicationTarget", "ReadEvents" -> 90;
            case "VerifyContents" -> 180;
            default ->
                switch (String.valueOf(method.getServiceName())) {
                    case HistoryServiceGrpc.SERVICE_NAME, ObjectServiceGrpc.SERVICE_NAME -> 60;
                    case AuthServiceGrpc.SERVICE_NAME, RequestServiceGrpc.SERVICE_NAME -> 20;
                    default -> 30;
                };
        };
    }
}
