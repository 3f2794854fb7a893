package dev.anvil.hostile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Sends many valid requests at once that need much processor time: deletions of a thousand keys, each of which is
 * compared with all patterns of a large policy, and completions of uploads with ten thousand parts.
 */
final class LongComputations implements Attack {
    /** Together they need about ten seconds of processor time, and continue when the client has gone. */
    private static final int AT_ONCE = 8;

    private static final int KEYS = 1_000;
    private static final int PARTS = 10_000;

    /** With the other parts of the policy, less than the limit of 20 KiB. */
    private static final int PATTERNS = 510;

    /** The part of a pattern between its asterisks, which is searched in each key. */
    private static final String USER_AGENT = "a".repeat(60);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Target target;
    private final Violations violations;
    private final String deletion;
    private final String completion;
    private boolean prepared;

    LongComputations(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
        this.deletion = request(
                "/cpu",
                "delete",
                document("Delete", KEYS, i -> "<Object><Key>" + "a".repeat(1_000) + i + "</Key></Object>"));
        this.completion = request(
                "/cpu/k",
                "uploadId=" + "0".repeat(32),
                document(
                        "CompleteMultipartUpload",
                        PARTS,
                        i -> "<Part><PartNumber>" + (i + 1) + "</PartNumber><ETag>" + "0".repeat(32)
                                + "</ETag></Part>"));
    }

    private interface Item {
        String at(int index);
    }

    private static String document(String root, int items, Item item) {
        return IntStream.range(0, items)
                .mapToObj(item::at)
                .collect(Collectors.joining("", "<" + root + ">", "</" + root + ">"));
    }

    private String request(String path, String query, String document) {
        byte[] bytes = document.getBytes(StandardCharsets.US_ASCII);
        return target.credentials()
                        .head(
                                "POST",
                                path,
                                query,
                                Map.of(
                                        "content-length",
                                        Integer.toString(bytes.length),
                                        "content-md5",
                                        HugeDocuments.md5(bytes),
                                        "user-agent",
                                        USER_AGENT))
                + document;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        if (!prepared) {
            prepare();
            prepared = true;
        }
        RequestsAtOnce.send(
                target.s3Ports(), List.of(random.nextBoolean() ? deletion : completion), AT_ONCE, TIMEOUT, violations);
    }

    private void prepare() throws IOException {
        String resources = IntStream.range(0, PATTERNS)
                .mapToObj(_ -> "\"arn:aws:s3:::cpu/*${aws:UserAgent}b*\"")
                .collect(Collectors.joining(","));
        String policy = "{\"Version\":\"2012-10-17\",\"Statement\":{\"Effect\":\"Deny\",\"Principal\":\"*\","
                + "\"Action\":\"s3:DeleteObject\",\"Resource\":[" + resources + "]}}";
        put("", "");
        put("policy", policy);
    }

    private void put(String query, String body) throws IOException {
        String request = target.credentials()
                        .head("PUT", "/cpu", query, Map.of("content-length", Integer.toString(body.length())))
                + body;
        try (RawConnection connection = new RawConnection(target.s3())) {
            int status = connection.send(request).status(TIMEOUT);
            if (status >= 300 && status != 409) {
                throw new AssertionError("the preparation was refused with " + status + ": " + query);
            }
        }
    }
}
