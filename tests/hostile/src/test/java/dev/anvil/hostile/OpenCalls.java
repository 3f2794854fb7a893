package dev.anvil.hostile;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Opens as many gRPC calls without credentials as the connections allow. They never end: the server waits for a
 * message, or the client subscribes to changes that do not happen.
 */
final class OpenCalls implements Attack {
    private static final int CONNECTIONS = 1_300;

    /** The server allows 256 on one connection. */
    private static final int CALLS = 250;

    private static final Duration STEP = Duration.ofMillis(500);
    private static final int END_STREAM = 1;

    /** An empty message, with its length. */
    private static final byte[] MESSAGE = new byte[5];

    private static final List<String> METHODS = List.of(
            "/grpc.health.v1.Health/Watch",
            "/anvil.v1.AuthService/GetAccessToken",
            "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
            "/anvil.storage.v1.ShardService/WriteShards",
            "/anvil.rotation.v1.RotationService/AddSecret",
            "/anvil.membership.v1.MembershipService/Register");

    private final List<URI> ports;

    OpenCalls(List<URI> ports) {
        this.ports = ports;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        List<byte[]> calls = new ArrayList<>();
        for (String method : METHODS) {
            calls.add(calls(method));
        }
        List<RawConnection> held = new ArrayList<>();
        try {
            while (held.size() < CONNECTIONS && !deadline.hasPassed()) {
                // Most calls subscribe, because they need the most memory.
                int method = random.nextInt(4) > 0 ? 0 : random.nextInt(METHODS.size());
                held.add(new RawConnection(ports.get(random.nextInt(ports.size()))).send(calls.get(method)));
            }
            while (!deadline.hasPassed()) {
                deadline.pause(STEP);
            }
        } finally {
            for (RawConnection connection : held) {
                connection.close();
            }
        }
    }

    private static byte[] calls(String method) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(Http2Frames.PREFACE);
        Http2Frames.frame(out, Http2Frames.SETTINGS, 0, 0, new byte[0]);
        byte[] headers = Http2Frames.call(method);
        for (int i = 0; i < CALLS; i++) {
            int stream = 2 * i + 1;
            Http2Frames.frame(out, Http2Frames.HEADERS, Http2Frames.END_HEADERS, stream, headers);
            if (method.endsWith("/Watch")) {
                Http2Frames.frame(out, Http2Frames.DATA, END_STREAM, stream, MESSAGE);
            }
        }
        return out.toByteArray();
    }
}
