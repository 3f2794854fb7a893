package dev.anvil.cli.local;

import com.google.gson.JsonObject;
import dev.anvil.client.Json;
import dev.anvil.model.finding.Finding;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The response of an instance's management port. {@code anvil status} uses it, so that it agrees with
 * {@code /actuator/health}.
 *
 * @param services the state of each service in the process
 * @param tasks the background tasks of all services
 * @param memory the memory that the process keeps for clients
 * @param warnings warnings of services that are otherwise healthy
 * @param coder the implementation that computes parity, or "unknown"
 * @param failure says that the port has not answered
 */
record InstanceHealth(
        Map<String, String> services,
        List<InstanceStatus.BackgroundTaskStatus> tasks,
        List<InstanceStatus.Memory> memory,
        List<String> warnings,
        String coder,
        Optional<Finding> failure) {
    private static final Pattern CODER = Pattern.compile("^anvil_coder\\{.*?coder=\"([^\"]+)\"", Pattern.MULTILINE);
    private static final Pattern MEMORY = Pattern.compile(
            "^anvil_memory_account_(used|limit)_bytes\\{account=\"([^\"]+)\",area=\"([^\"]+)\"[^}]*} (\\S+)",
            Pattern.MULTILINE);
    private static final String METRICS =
            "anvil_coder,anvil_memory_account_used_bytes,anvil_memory_account_limit_bytes";
    private static final String WARNING = "warning";

    /** @param url the address of the port; empty if there is none */
    static InstanceHealth fetch(String url, Duration timeout) {
        if (url.isEmpty()) {
            return parse("", "");
        }
        try {
            return parse(
                    get(url + "/actuator/health", timeout),
                    get(url + "/actuator/prometheus?includedNames=" + METRICS, timeout));
        } catch (IOException | IllegalArgumentException e) {
            Finding failure = new Finding(
                    Finding.Kind.REDUNDANCY_UNKNOWN,
                    Finding.Severity.WARN,
                    "The management port does not answer, so the warnings of this node are unknown",
                    url + ": " + e.getMessage() + ". Try again, or see `anvil logs`.");
            return new InstanceHealth(Map.of(), List.of(), List.of(), List.of(), "unknown", Optional.of(failure));
        }
    }

    static InstanceHealth parse(String health, String metrics) {
        Map<String, String> services = new TreeMap<>();
        List<InstanceStatus.BackgroundTaskStatus> tasks = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        JsonObject components = member(Json.parseObject(health), "components");
        for (String component : components.keySet()) {
            member(member(components, component), "details").asMap().forEach((name, detail) -> {
                if (name.equals(WARNING) || name.endsWith("." + WARNING)) {
                    warnings.add(detail.getAsString());
                } else if (component.equals("services") && detail.isJsonPrimitive()) {
                    services.put(
                            name, detail.getAsString().toLowerCase(Locale.ROOT).replace('_', ' '));
                } else if (component.equals("services") && detail.isJsonObject()) {
                    tasks.addAll(tasks(detail.getAsJsonObject()));
                }
            });
        }
        Matcher coder = CODER.matcher(metrics);
        return new InstanceHealth(
                services,
                tasks,
                memory(metrics),
                warnings,
                coder.find() ? coder.group(1) : "unknown",
                Optional.empty());
    }

    private static List<InstanceStatus.BackgroundTaskStatus> tasks(JsonObject services) {
        return services.keySet().stream()
                .flatMap(service -> member(services, service).asMap().entrySet().stream()
                        .filter(task -> !task.getKey().equals(WARNING))
                        .map(task -> new InstanceStatus.BackgroundTaskStatus(
                                service, task.getKey(), task.getValue().getAsString())))
                .toList();
    }

    private static List<InstanceStatus.Memory> memory(String metrics) {
        Map<String, InstanceStatus.Memory> accounts = new TreeMap<>();
        MEMORY.matcher(metrics).results().forEach(metric -> {
            long bytes = (long) Double.parseDouble(metric.group(4));
            boolean limit = metric.group(1).equals("limit");
            accounts.merge(
                    metric.group(2),
                    new InstanceStatus.Memory(metric.group(2), metric.group(3), limit ? 0 : bytes, limit ? bytes : 0),
                    InstanceStatus.Memory::plus);
        });
        return List.copyOf(accounts.values());
    }

    private static JsonObject member(JsonObject object, String name) {
        return object.get(name) instanceof JsonObject found ? found : new JsonObject();
    }

    /** Does not use HttpClient, whose start takes longer than the rest of the command. */
    private static String get(String url, Duration timeout) throws IOException {
        HttpURLConnection http = (HttpURLConnection) URI.create(url).toURL().openConnection();
        http.setConnectTimeout((int) timeout.toMillis());
        http.setReadTimeout((int) timeout.toMillis());
        http.setRequestProperty("Accept", "*/*");
        // An instance that is not healthy answers with 503 and the reasons.
        try (InputStream body = http.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST
                ? http.getInputStream()
                : http.getErrorStream()) {
            return body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
