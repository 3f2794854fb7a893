package dev.anvil.hostile;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Sends calls of the history API at once: comparisons, searches, restores, and JSON that is too long or deep. */
final class HistoryCalls implements Attack {
    private static final int AT_ONCE = 60;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Target target;
    private final Violations violations;

    HistoryCalls(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        List<String> requests = List.of(
                request("/public", "CreateSnapshot", "{\"name\":\"attack\"}"),
                request("/public", "Diff", "{\"at\":\"attack\"}"),
                request("/public", "Find", "{\"at\":\"attack\",\"sumDepth\":2147483647}"),
                request("/public", "Find", "{\"filter\":{\"deleted\":true,\"path\":\"" + "*?".repeat(127) + "\"}}"),
                request("/public", "Find", "{\"filter\":{\"tags\":[{\"name\":\"\\u0000\"}]}}"),
                request("/public", "Find", "{\"pageToken\":\"" + "A".repeat(16_000) + "\"}"),
                request("/public", "Restore", "{\"at\":\"attack\",\"prefix\":\"none/\"}"),
                request(
                        "/public",
                        "Diff",
                        "{\"pageToken\":\"" + random.nextLong() + "\\u0000\",\"prefix\":\"\\u0000\"}"),
                request("/public", "Restore", "{\"options\":" + "[".repeat(8_000) + "]".repeat(8_000) + "}"),
                request("/public", "Undo", "{\"by\":\"anonymous\",\"options\":{\"dryRun\":true}}"),
                request("/public", "Undo", "{\"by\":\"\\u0000\",\"until\":\"attack\"}"),
                request("/public", "ListBursts", "{}"),
                request("/public", "ListEdits", "{\"key\":\"" + random.nextLong() + "\"}"),
                request("/public", "CreateBranch", "{\"quotaBytes\":1e999999999}"),
                request("/", "UndeleteBucket", "{\"bucket\":\"" + "a".repeat(100_000) + "\"}"),
                request("/", "ListDeletedBuckets", ""));
        RequestsAtOnce.send(target.s3Ports(), requests, AT_ONCE, TIMEOUT, violations);
    }

    private String request(String path, String method, String json) {
        return request(target, path, method, json);
    }

    static String request(Target target, String path, String method, String json) {
        return target.credentials()
                        .head(
                                "POST",
                                path,
                                "anvil-history=" + method,
                                Map.of("content-length", Integer.toString(json.length())))
                + json;
    }
}
