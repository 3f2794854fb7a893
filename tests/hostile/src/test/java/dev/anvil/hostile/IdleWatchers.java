package dev.anvil.hostile;

import dev.anvil.api.v1.EventPage;
import dev.anvil.api.v1.FeedServiceGrpc;
import dev.anvil.api.v1.FeedServiceGrpc.FeedServiceBlockingStub;
import dev.anvil.api.v1.ReadEventsRequest;
import dev.anvil.client.GatewayConnection;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Future;

/**
 * Starts up to ten thousand long polls by gRPC, and more by HTTP than the port has connections. Those by HTTP include
 * streams of a busy bucket, and are never read.
 */
record IdleWatchers(Target target) implements Attack {
    private static final int CONNECTIONS = 40;
    private static final int CALLS = 250;
    private static final Duration STEP = Duration.ofMillis(250);

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException, InterruptedException {
        Thread calls = Thread.startVirtualThread(() -> call(deadline));
        new HeldConnections(target.s3Ports(), Many.CONNECTIONS, this::request, "").round(random, deadline);
        calls.join();
    }

    private String request(SplittableRandom random) {
        String query = random.nextBoolean() ? "anvil-events&prefix=none&wait=10" : "events=s3%3AObjectCreated%3A%2A";
        return target.credentials().head("GET", "/" + WellBehavedClient.BUCKET, query, Map.of());
    }

    private void call(Deadline deadline) {
        List<GatewayConnection> connections = new ArrayList<>();
        List<Future<EventPage>> calls = new ArrayList<>();
        while (!deadline.hasPassed()) {
            if (connections.size() < CONNECTIONS) {
                connections.add(target.connect());
                for (int i = 0; i < CALLS; i++) {
                    calls.add(watch(
                            connections.getLast(),
                            ReadEventsRequest.newBuilder().setBucket(Target.PUBLIC_BUCKET)));
                }
            }
            deadline.pause(STEP);
        }
        calls.forEach(call -> call.cancel(true));
        connections.forEach(GatewayConnection::close);
    }

    static Future<EventPage> watch(GatewayConnection server, ReadEventsRequest.Builder request) {
        FeedServiceBlockingStub stub = server.feed();
        return ClientCalls.futureUnaryCall(
                stub.getChannel().newCall(FeedServiceGrpc.getReadEventsMethod(), stub.getCallOptions()),
                request.setWaitSeconds(60).build());
    }
}
