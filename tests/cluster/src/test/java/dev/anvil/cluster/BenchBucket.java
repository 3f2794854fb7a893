package dev.anvil.cluster;

import dev.anvil.testkit.Suite;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A bucket that is loaded by {@code anvil bench s3 --existing}. */
record BenchBucket(Suite suite, String name, int objects, int objectBytes) {
    /** The result of a workload in which no request has failed. */
    record Result(long requests, double perSecond) {}

    /** Creates the bucket and puts its objects. */
    BenchBucket upload() {
        try (S3Client s3 = suite.client()) {
            s3.createBucket(b -> b.bucket(name));
            IntStream.range(0, objects)
                    .parallel()
                    .forEach(i -> s3.putObject(
                            b -> b.bucket(name).key("object-%09d".formatted(i)),
                            RequestBody.fromBytes(RandomBytes.of(i, objectBytes))));
        }
        return this;
    }

    /** Runs the workloads, which are separated by commas, and returns the results by their names. */
    Map<String, Result> run(String workloads, int clients, Duration each) {
        String output = suite.anvil(
                        "bench",
                        "s3",
                        "--existing",
                        "--json",
                        "--bucket=" + name,
                        "--objects=" + objects,
                        "--size=" + objectBytes / 1024 + "KiB",
                        "--workload=" + workloads,
                        "--clients=" + clients,
                        "--duration=" + each.toSeconds() + "s")
                .succeeded()
                .output();
        Map<String, Result> results = new LinkedHashMap<>();
        // The script may have built the command first.
        for (JsonNode result : JsonMapper.shared()
                .readTree(output.substring(output.indexOf('{')))
                .required("results")) {
            results.put(
                    result.required("workload").asString(),
                    new Result(
                            result.required("requests").asLong(),
                            result.required("perSecond").asDouble()));
        }
        return results;
    }
}
