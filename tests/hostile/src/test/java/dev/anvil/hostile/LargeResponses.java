package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.ListObjectsRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Requests the largest documents that a tenant can cause, by HTTP and by gRPC, and reads none of them. The keys consist
 * of control characters, each of which has six bytes in JSON.
 */
final class LargeResponses implements Attack {
    private static final String BUCKET = "long-keys";
    private static final String BRANCH = "long-keys-branch";
    private static final int KEYS = 600;
    private static final int CONFLICTS = 100;
    private static final int MERGES = 20;
    private static final int PUTS_AT_ONCE = 25;
    private static final int CALLS = 200;
    private static final int INITIAL_WINDOW_SIZE = 4;
    private static final int END_STREAM = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Target target;
    private final String token;

    /** Fills the buckets, which is not part of the attack. */
    LargeResponses(Target target) {
        this.target = target;
        this.token = target.token();
        try {
            execute(List.of(put("/" + BUCKET)));
            execute(List.of(history(BUCKET, "CreateSnapshot", "{\"name\":\"empty\"}")));
            execute(List.of(history(BUCKET, "CreateBranch", "{\"branch\":\"" + BRANCH + "\"}")));
            execute(List.of(events()));
            fill(BUCKET, KEYS);
            fill(BRANCH, CONFLICTS);
            for (int i = 0; i < MERGES; i++) {
                execute(List.of(history(BRANCH, "Merge", "{}")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        try (RawConnection calls = new RawConnection(target.api())) {
            calls.send(callsWithoutWindow());
            new HeldConnections(target.s3Ports(), Many.REQUESTS, this::request, "").round(random, deadline);
        }
    }

    private String request(SplittableRandom random) {
        return switch (random.nextInt(6)) {
            case 0 -> target.credentials().head("GET", "/" + BUCKET, "list-type=2", Map.of());
            case 1 -> history(BUCKET, "Diff", "{\"at\":\"empty\"}");
            case 2 -> events();
            case 3 -> history(BUCKET, "Find", "{}");
            default -> history(BUCKET, "GetHistory", "{}");
        };
    }

    private String events() {
        return target.credentials().head("GET", "/" + BUCKET, "anvil-events&since=2000-01-01T00%3A00%3A00Z", Map.of());
    }

    private byte[] callsWithoutWindow() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(Http2Frames.PREFACE);
        Http2Frames.frame(
                out,
                Http2Frames.SETTINGS,
                0,
                0,
                ByteBuffer.allocate(6).putShort((short) INITIAL_WINDOW_SIZE).array());
        Message history = GetHistoryRequest.newBuilder().setBucket(BUCKET).build();
        Message listing = ListObjectsRequest.newBuilder().setBucketName(BUCKET).build();
        for (int stream = 1; stream < 2 * CALLS; stream += 4) {
            call(out, stream, "HistoryService/GetHistory", history);
            call(out, stream + 2, "ObjectService/ListObjects", listing);
        }
        return out.toByteArray();
    }

    private void call(ByteArrayOutputStream out, int stream, String method, Message request) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        Http2Frames.literal(head, ":method", "POST");
        Http2Frames.literal(head, ":scheme", "http");
        Http2Frames.literal(head, ":path", "/anvil.v1." + method);
        Http2Frames.literal(head, ":authority", target.api().getAuthority());
        Http2Frames.literal(head, "content-type", "application/grpc");
        Http2Frames.literal(head, "te", "trailers");
        Http2Frames.literal(head, "authorization", "Bearer " + token);
        Http2Frames.frame(out, Http2Frames.HEADERS, Http2Frames.END_HEADERS, stream, head.toByteArray());
        byte[] message = request.toByteArray();
        ByteBuffer data = ByteBuffer.allocate(5 + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message);
        Http2Frames.frame(out, Http2Frames.DATA, END_STREAM, stream, data.array());
    }

    private void fill(String bucket, int keys) throws IOException {
        for (int first = 0; first < keys; first += PUTS_AT_ONCE) {
            execute(IntStream.range(first, first + PUTS_AT_ONCE)
                    .mapToObj(number -> put("/" + bucket + "/" + number + "%1F".repeat(1_020)))
                    .toList());
        }
    }

    private String put(String path) {
        return target.credentials().head("PUT", path, "", Map.of("content-length", "0"));
    }

    private String history(String bucket, String method, String json) {
        return HistoryCalls.request(target, "/" + bucket, method, json);
    }

    private void execute(List<String> requests) throws IOException {
        List<RawConnection> connections = new ArrayList<>();
        try {
            for (String request : requests) {
                connections.add(new RawConnection(target.s3()).send(request));
            }
            for (RawConnection connection : connections) {
                assertThat(connection.status(TIMEOUT))
                        .as("status of %s", requests.getFirst())
                        .isEqualTo(200);
            }
        } finally {
            for (RawConnection connection : connections) {
                connection.close();
            }
        }
    }
}
