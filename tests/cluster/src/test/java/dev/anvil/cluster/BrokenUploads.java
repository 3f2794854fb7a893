package dev.anvil.cluster;

import com.google.common.util.concurrent.RateLimiter;
import dev.anvil.client.GatewayConnection;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Clients that disconnect in the middle of an upload, with or without closing the connection, by S3 or gRPC. */
final class BrokenUploads implements AutoCloseable {
    private static final Duration LIFETIME = Duration.ofHours(1);
    private static final int CHUNK = 1 << 16;

    /** In the long check, each cancels more calls than it has streams, so leaked streams would use them up. */
    private static final int CONNECTIONS = 6;

    /** The gateway closes a connection that cancels too many calls. */
    private final RateLimiter cancellations = RateLimiter.create(14 * CONNECTIONS);

    private final AtomicInteger calls = new AtomicInteger();

    /** They stay open until the end, because closing them could release what a cancelled call has left behind. */
    private final List<GatewayConnection> connections;

    private final S3Presigner presigner;
    private final String bucket;
    private final String upload;
    private final byte[] body;

    /** Creates the bucket, and a multipart upload for the parts. */
    BrokenUploads(S3Client s3, S3Presigner presigner, Supplier<GatewayConnection> connect, String bucket, int size) {
        this.presigner = presigner;
        this.bucket = bucket;
        s3.createBucket(b -> b.bucket(bucket));
        this.upload =
                s3.createMultipartUpload(b -> b.bucket(bucket).key("in-parts")).uploadId();
        this.body = RandomBytes.of(size, size);
        this.connections = Stream.generate(connect).limit(CONNECTIONS).toList();
    }

    String uploadId() {
        return upload;
    }

    void one(int number, SplittableRandom random) {
        // Never sends the whole body, because such an upload might succeed.
        int sent = random.nextInt(body.length);
        try {
            switch (random.nextInt(4)) {
                case 0, 1 -> overSocket(put("broken-" + number), sent, random.nextBoolean());
                case 2 -> overSocket(part(1 + number % 1_000), sent, random.nextBoolean());
                default -> overGrpc(nextConnection(), "broken-" + number, sent);
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        connections.forEach(GatewayConnection::close);
    }

    private GatewayConnection nextConnection() {
        cancellations.acquire();
        return connections.get(calls.getAndIncrement() % CONNECTIONS);
    }

    private URI put(String key) {
        return URI.create(presigner
                .presignPutObject(sign -> sign.signatureDuration(LIFETIME)
                        .putObjectRequest(put -> put.bucket(bucket).key(key)))
                .url()
                .toString());
    }

    private URI part(int number) {
        return URI.create(presigner
                .presignUploadPart(sign -> sign.signatureDuration(LIFETIME)
                        .uploadPartRequest(part -> part.bucket(bucket)
                                .key("in-parts")
                                .uploadId(upload)
                                .partNumber(number)))
                .url()
                .toString());
    }

    private void overSocket(URI target, int sent, boolean close) throws IOException {
        try (Socket socket = new Socket(target.getHost(), target.getPort())) {
            OutputStream out = socket.getOutputStream();
            String head = "PUT " + target.getRawPath() + "?" + target.getRawQuery() + " HTTP/1.1\r\nHost: "
                    + target.getAuthority() + "\r\nContent-Length: " + body.length + "\r\n\r\n";
            out.write(head.getBytes(StandardCharsets.US_ASCII));
            for (int from = 0; from < sent; from += CHUNK) {
                out.write(body, from, Math.min(CHUNK, sent - from));
            }
            if (!close) {
                // Sends a reset, like a machine that crashed.
                socket.setSoLinger(true, 0);
            }
        }
    }

    private void overGrpc(GatewayConnection server, String key, int sent) {
        InputStream broken = new InputStream() {
            private int at;

            @Override
            public int read() throws IOException {
                if (at == sent) {
                    throw new IOException("the client disconnected");
                }
                return body[at++] & 0xff;
            }
        };
        try {
            server.objects().put(bucket, key, broken, OptionalLong.of(body.length), "text/plain", _ -> {});
            throw new AssertionError("an incomplete upload was accepted");
        } catch (IOException _) {
            // The upload failed as intended.
            return;
        } catch (StatusRuntimeException e) {
            throw new AssertionError("the upload was refused before the client disconnected", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
