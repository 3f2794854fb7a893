package dev.anvil.hostile;

import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Uses bucket policies whose patterns need quadratic time in a naive matcher, and requests with matching texts. */
final class LongWildcards implements Attack {
    private static final int PATTERN = 15_000;
    private static final int TEXT = 30_000;
    private static final int REQUESTS = 8;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Target target;
    private final Violations violations;

    LongWildcards(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        String bucket = "wildcards-" + random.nextInt(4);
        String pattern = random.nextBoolean() ? "*" + "a".repeat(PATTERN) + "b" : "*a".repeat(PATTERN / 2) + "b";
        String policy = """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject",
                "Resource": "arn:aws:s3:::%s/*", "Condition": {"StringLike": {"aws:UserAgent": "%s"}}}]}""".formatted(bucket, pattern);
        signed("PUT", "/" + bucket, "", "");
        signed("PUT", "/" + bucket, "publicAccessBlock", openToPolicies());
        signed("PUT", "/" + bucket, "policy", policy);
        String anonymous = "GET /" + bucket + "/key HTTP/1.1\r\nHost: "
                + target.s3().getAuthority() + "\r\nUser-Agent: " + "a".repeat(TEXT) + "\r\n\r\n";
        List<RawConnection> connections = new ArrayList<>();
        try {
            for (int i = 0; i < REQUESTS; i++) {
                connections.add(new RawConnection(target.s3Port(i)).send(anonymous));
            }
            for (RawConnection connection : connections) {
                if (connection.status(TIMEOUT) == 0) {
                    throw new AssertionError("no answer within " + TIMEOUT + " where a policy has a long wildcard");
                }
            }
        } finally {
            for (RawConnection connection : connections) {
                connection.close();
            }
        }
        deadline.pause(PAUSE);
    }

    private static String openToPolicies() {
        return "<PublicAccessBlockConfiguration><BlockPublicPolicy>false</BlockPublicPolicy>"
                + "<RestrictPublicBuckets>false</RestrictPublicBuckets></PublicAccessBlockConfiguration>";
    }

    private void signed(String method, String path, String query, String body) throws IOException {
        int length = body.getBytes(StandardCharsets.ISO_8859_1).length;
        exchange(target.credentials().head(method, path, query, Map.of("content-length", Integer.toString(length)))
                + body);
    }

    private void exchange(String request) throws IOException {
        try (RawConnection connection = new RawConnection(target.s3())) {
            violations.check(connection.send(request).status(TIMEOUT), request);
        } catch (SocketException _) {
            // The request was refused before it was read completely.
        }
    }
}
