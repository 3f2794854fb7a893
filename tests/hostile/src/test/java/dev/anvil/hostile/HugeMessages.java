package dev.anvil.hostile;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Sends gRPC messages with unknown fields, nested groups and random bytes, without credentials. Parsed protobuf
 * messages keep unknown fields, whose few bytes become tens of bytes of heap.
 */
final class HugeMessages implements Attack {
    private static final int AT_ONCE = 6;
    private static final int BYTES = 7_700_000;
    private static final int DEADLINE_SECONDS = 10;
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int FIRST_UNKNOWN_FIELD = 1_000;

    private static final List<String> METHODS = List.of(
            "anvil.v1.AuthService/GetAccessToken",
            "grpc.health.v1.Health/Check",
            "grpc.health.v1.Health/Watch",
            "anvil.v1.BucketService/CreateBucket",
            "anvil.v1.RequestService/ListRequests",
            "anvil.v1.FeedService/ReadEvents",
            "anvil.v1.HistoryService/Restore",
            "anvil.v1.ObjectService/CompleteUpload",
            "anvil.admin.v1.NodeAdmin/GetClusterView",
            "grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
            "no.such.Service/Call");

    /** Calls between services, which need a credential that is derived from the cluster secret. */
    private static final List<String> INTERNAL_METHODS = List.of(
            "anvil.metadata.v1.ObjectCatalogue/CommitObject",
            "anvil.v1.HistoryService/PurgeObject",
            "anvil.storage.v1.ShardService/DeleteShards",
            "anvil.membership.v1.MembershipService/GetView",
            "grpc.health.v1.Health/Check");

    private final Target target;

    HugeMessages(Target target) {
        this.target = target;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException, InterruptedException {
        // The method that needs no credentials comes in most rounds.
        boolean internal = random.nextInt(4) == 0;
        List<String> methods = internal ? INTERNAL_METHODS : METHODS;
        String method = methods.get(random.nextBoolean() ? 0 : random.nextInt(methods.size()));
        URI port = internal
                ? target.services().get(random.nextInt(target.services().size()))
                : target.api();
        byte[] message = message(random);
        // A few KB of gzip may also expand to megabytes.
        CallOptions options =
                random.nextInt(3) == 0 ? CallOptions.DEFAULT.withCompression("gzip") : CallOptions.DEFAULT;
        // Each message uses its own connection, because messages on one connection share its flow control.
        List<ManagedChannel> channels = new ArrayList<>();
        List<Future<byte[]>> calls = new ArrayList<>();
        try {
            for (int i = 0; i < AT_ONCE; i++) {
                ManagedChannel channel = Target.channel(port);
                channels.add(channel);
                calls.add(ClientCalls.futureUnaryCall(
                        channel.newCall(
                                RawMessages.method(method, MethodType.UNARY),
                                options.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)),
                        message));
            }
            for (Future<byte[]> call : calls) {
                awaitRefusal(method, message.length, call);
            }
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
        deadline.pause(PAUSE);
    }

    private static void awaitRefusal(String method, int size, Future<byte[]> call) throws InterruptedException {
        try {
            call.get();
        } catch (ExecutionException e) {
            Status status = Status.fromThrowable(e);
            // Small messages of some kinds are valid. A watch that is accepted lasts until the deadline.
            boolean mayLast = method.endsWith("/Watch") && size < BYTES;
            if (status.getCode() == Status.Code.DEADLINE_EXCEEDED && !mayLast) {
                throw new AssertionError(method + " did not answer a message that it should refuse", e);
            }
        }
    }

    private static byte[] message(SplittableRandom random) throws IOException {
        byte[] bytes = new byte[random.nextInt(3) == 0 ? 3_000 : BYTES];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        int kind = random.nextInt(5);
        int field = FIRST_UNKNOWN_FIELD;
        while (out.spaceLeft() > 16) {
            switch (kind) {
                case 0, 1, 2 -> out.writeUInt32(field++, 1);
                case 3 -> out.writeTag(1, WireFormat.WIRETYPE_START_GROUP);
                default -> out.writeRawByte(random.nextInt(256));
            }
        }
        return Arrays.copyOf(bytes, out.getTotalBytesWritten());
    }
}
