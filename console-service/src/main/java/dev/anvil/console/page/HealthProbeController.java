package dev.anvil.console.page;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers probes at the paths that all services have. The console is ready as soon as it listens. */
@RestController
final class HealthProbeController {
    @GetMapping(
            path = {"/actuator/health/readiness", "/actuator/health/liveness"},
            produces = "application/json")
    String health() {
        return "{\"status\":\"UP\"}";
    }
}
