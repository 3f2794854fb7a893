package dev.anvil.hostile;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replaces, reads and deletes the largest valid rules for a slow target, and adds versions. Each change makes the
 * existing versions due to be copied again.
 */
record ChangingReplications(Target target, Violations violations) implements Attack {
    static final String BUCKET = "changing-rules";
    static final String DESTINATION = "slow";

    private static final int RULES = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        try (RawConnection connection = new RawConnection(target.s3())) {
            int status = connection.send(putRules(random)).status(TIMEOUT);
            if (status != 200 && status != 503) {
                throw new AssertionError("the largest valid rules were refused with " + status);
            }
        }
        List<String> requests = List.of(
                putRules(random),
                request("PUT", "/key", "", "x"),
                putRules(random),
                request("GET", "", "replication", ""),
                request("DELETE", "", "replication", ""));
        RequestsAtOnce.send(target.s3Ports(), requests, Many.REQUESTS_OF_ONE_USER, TIMEOUT, violations);
    }

    private String putRules(SplittableRandom random) {
        String rules = IntStream.range(0, RULES)
                .mapToObj(
                        rule -> """
                        <Rule><ID>%0255d</ID><Priority>%1$d</Priority><Status>Enabled</Status>
                        <Filter><Prefix>%2$s</Prefix></Filter>
                        <Destination><Bucket>arn:aws:s3:::%3$s</Bucket></Destination></Rule>""".formatted(rule, rule == 0 ? "key" : "p".repeat(70) + random.nextInt(), DESTINATION))
                .collect(Collectors.joining("", "<ReplicationConfiguration>", "</ReplicationConfiguration>"));
        return request("PUT", "", "replication", rules);
    }

    private String request(String method, String key, String query, String body) {
        Map<String, String> headers = Map.of("content-length", Integer.toString(body.length()));
        return target.credentials().head(method, "/" + BUCKET + key, query, headers) + body;
    }
}
