package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.protocol.s3.S3Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Answers unsigned health checks: {@code GET /} reports that the gateway is running, {@code GET /ready} whether it
 * should receive requests, and {@code GET /ready/write} whether it can also store objects. The paths of MinIO have the
 * same answers. Signed requests to these paths are ordinary S3 requests.
 */
@Component
final class HealthCheckHandler {
    private static final Set<String> LIVE_PATHS = Set.of("/", "/minio/health/live");
    private static final Set<String> READY_PATHS =
            Set.of("/ready", "/minio/health/ready", "/minio/health/cluster/read");
    private static final Set<String> WRITE_PATHS = Set.of("/ready/write", "/minio/health/cluster");

    private static final JsonMapper JSON = new JsonMapper();

    private final TargetResolver targets;
    private final List<ReadinessCondition> checks;

    HealthCheckHandler(TargetResolver targets, List<ReadinessCondition> checks) {
        this.targets = targets;
        this.checks = List.copyOf(checks);
    }

    boolean accepts(IncomingRequest incoming) {
        return (incoming.method().equals("GET") || incoming.method().equals("HEAD"))
                && (LIVE_PATHS.contains(incoming.rawPath())
                        || READY_PATHS.contains(incoming.rawPath())
                        || WRITE_PATHS.contains(incoming.rawPath()))
                && incoming.parameters().all().isEmpty()
                && !incoming.isSigned()
                && !targets.hasBucket(incoming.origin().host());
    }

    S3Response respond(IncomingRequest incoming) {
        return LIVE_PATHS.contains(incoming.rawPath())
                ? response(200, "text/plain", "Anvil is running.\n")
                : readiness(WRITE_PATHS.contains(incoming.rawPath()));
    }

    private S3Response readiness(boolean forWrites) {
        List<String> reasons = texts(ReadinessCondition::problem);
        List<String> warnings = texts(ReadinessCondition::writeProblem);
        boolean ready = reasons.isEmpty();
        boolean writable = ready && warnings.isEmpty();
        ObjectNode page = JSON.createObjectNode()
                .put("ready", ready)
                .put("writable", writable)
                .putPOJO("reasons", reasons);
        if (!warnings.isEmpty()) {
            page.putPOJO("warnings", warnings);
        }
        int status = (forWrites ? writable : ready) ? 200 : 503;
        return response(status, "application/json", JSON.writeValueAsString(page) + "\n");
    }

    private List<String> texts(Function<ReadinessCondition, Optional<String>> text) {
        return checks.stream().map(text).flatMap(Optional::stream).toList();
    }

    private static S3Response response(int status, String type, String text) {
        return S3Response.status(status).header("Content-Type", type).text(text);
    }
}
