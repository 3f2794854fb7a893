package dev.anvil.benchmarks.s3;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code anvil bench s3}: runs workloads one after the other and reports the throughput and percentiles of each. */
@Command(
        name = "s3",
        mixinStandardHelpOptions = true,
        description = {
            "Loads an S3 endpoint and reports throughput and latency.",
            "",
            "Works with every store that supports S3 with SigV4. Keys come from --data DIR, from --access-key and"
                    + " --secret-key, or from AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN."
        },
        footer = {
            "",
            "Examples:",
            "  anvil bench s3 --data ./anvil-data --size 64MiB --clients 16",
            "  anvil bench s3 --endpoint http://127.0.0.1:9000 --size 4KiB --workload put,get --duration 20s --json"
        })
public final class S3BenchmarkCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--endpoint", description = "The store, for example http://127.0.0.1:9000.")
    private @Nullable URI endpoint;

    @Option(names = "--data", description = "Take endpoint and keys from this instance of Anvil on this machine.")
    private @Nullable Path data;

    @Option(names = "--access-key", description = "Access key id.")
    private @Nullable String accessKey;

    @Option(names = "--secret-key", description = "Secret access key.")
    private @Nullable String secretKey;

    @Option(names = "--region", description = "Region to sign for.")
    private @Nullable String region;

    @Option(
            names = "--bucket",
            defaultValue = "anvil-bench",
            description = "Bucket to use. It is created, and deleted afterwards if it has no other objects."
                    + " Default: ${DEFAULT-VALUE}.")
    private String bucket = "anvil-bench";

    @Option(
            names = "--size",
            defaultValue = "1MiB",
            description = "Size of an object, as in 4KiB, 64MiB. Default: ${DEFAULT-VALUE}.")
    private String size = "1MiB";

    @Option(
            names = "--clients",
            defaultValue = "16",
            description = "Requests in flight, 1 to 1024. Default: ${DEFAULT-VALUE}.")
    private int clients = 16;

    @Option(
            names = "--duration",
            defaultValue = "10s",
            description = "Of each workload, as in 10s or 2m. Default: ${DEFAULT-VALUE}.")
    private String duration = "10s";

    @Option(
            names = "--objects",
            defaultValue = "0",
            description = "Distinct keys. Default: enough for the clients, at most 1 GiB in all.")
    private int objects;

    @Option(
            names = "--workload",
            split = ",",
            defaultValue = "put,get",
            description = "Of ${COMPLETION-CANDIDATES}, in order. Default: ${DEFAULT-VALUE}.")
    private List<Workload> workloads = new ArrayList<>();

    @Option(
            names = "--existing",
            description = "The bucket already contains the --objects, named object-000000000 and so on, and keeps them."
                    + " put adds keys between them, which stay unless delete follows. For put, get, head, list and"
                    + " delete.")
    private boolean existing;

    @Option(names = "--json", description = "Print one JSON document instead of text.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, String> settings = settings();
        Target target = new Target(
                endpointOf(settings),
                bucket,
                required(settings, "AWS_ACCESS_KEY_ID", "--access-key"),
                required(settings, "AWS_SECRET_ACCESS_KEY", "--secret-key"),
                settings.getOrDefault("AWS_SESSION_TOKEN", ""),
                settings.getOrDefault("AWS_DEFAULT_REGION", "us-east-1"));
        if (clients < 1 || clients > 1024) {
            throw usage("--clients takes a number from 1 to 1024, not " + clients);
        }
        if (existing && (objects < 1 || !workloads.stream().allMatch(Workload::canKeepExistingObjects))) {
            throw usage("--existing needs --objects, and one of the workloads put, get, head, list and delete");
        }
        long bytes = parsed("--size", size, QuantityParser::bytes);
        Load load = new Load(bytes, clients, parsed("--duration", duration, QuantityParser::duration), keys(bytes));
        PrintWriter out = commandLine().getOut();
        List<WorkloadResult> results = new ArrayList<>();
        try (S3Session session = new S3Session(target)) {
            WorkloadRunner runner = new WorkloadRunner(
                    session, load, json || !isTerminal() ? null : commandLine().getErr());
            if (existing) {
                runner.useExistingObjects();
            } else {
                runner.prepare(workloads);
            }
            for (Workload workload : workloads) {
                WorkloadResult result = runner.run(workload);
                results.add(result);
                if (!json) {
                    out.println(result.line());
                    out.flush();
                }
            }
            if (json) {
                out.println(WorkloadResult.json(target, load, results));
                out.flush();
            }
            if (!existing) {
                cleanUp(runner);
            }
        }
        return results.stream().anyMatch(result -> result.failures() > 0) ? 1 : 0;
    }

    private static boolean isTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    /** The results are valid even if the bucket cannot be deleted. */
    private void cleanUp(WorkloadRunner runner) throws InterruptedException {
        try {
            runner.cleanUp();
        } catch (IOException e) {
            PrintWriter err = commandLine().getErr();
            err.println("WARNING: the bucket " + bucket + " could not be deleted; delete what you do not need in it: "
                    + e.getMessage());
            err.flush();
        }
    }

    private int keys(long bytes) {
        if (objects > 0) {
            return objects;
        }
        long fit = Math.max(1, (1L << 30) / Math.max(1, bytes));
        return (int) Math.max(clients, Math.min(fit, 10_000));
    }

    private Map<String, String> settings() throws IOException {
        Map<String, String> settings = new LinkedHashMap<>(System.getenv());
        Path instance = data;
        if (instance != null) {
            try {
                settings.remove("AWS_SESSION_TOKEN");
                settings.putAll(InstanceEnvFileReader.of(instance));
            } catch (IllegalArgumentException e) {
                throw usage(String.valueOf(e.getMessage()));
            }
        }
        if (accessKey != null) {
            settings.remove("AWS_SESSION_TOKEN");
        }
        override(settings, "AWS_ACCESS_KEY_ID", accessKey);
        override(settings, "AWS_SECRET_ACCESS_KEY", secretKey);
        override(settings, "AWS_DEFAULT_REGION", region);
        return settings;
    }

    private static void override(Map<String, String> settings, String name, @Nullable String value) {
        if (value != null) {
            settings.put(name, value);
        }
    }

    private URI endpointOf(Map<String, String> settings) {
        URI url = endpoint;
        if (url == null) {
            String value = required(settings, "ANVIL_S3_ENDPOINT", "--endpoint");
            url = URI.create(value.contains("://") ? value : "http://" + value);
        }
        if (url.getHost() == null || !("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
            throw usage("--endpoint takes a URL such as http://127.0.0.1:9000, not " + url);
        }
        return url;
    }

    private String required(Map<String, String> settings, String name, String option) {
        String value = settings.get(name);
        if (value == null || value.isEmpty()) {
            throw usage("give " + option + ", or --data DIR of a running instance, or set " + name);
        }
        return value;
    }

    private <T> T parsed(String option, String text, java.util.function.Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw usage(option + ": " + e.getMessage());
        }
    }

    private picocli.CommandLine commandLine() {
        return java.util.Objects.requireNonNull(spec).commandLine();
    }

    private ParameterException usage(String sentence) {
        return new ParameterException(commandLine(), sentence);
    }

    /** The load of a run. */
    record Load(long bytes, int clients, Duration duration, int keys) {}

    /** The endpoint and the bucket under test. */
    record Target(URI endpoint, String bucket, String accessKey, String secretKey, String sessionToken, String region) {
        Target withBucket(String other) {
            return new Target(endpoint, other, accessKey, secretKey, sessionToken, region);
        }

        @Override
        public String toString() {
            return endpoint + "/" + bucket;
        }
    }
}
