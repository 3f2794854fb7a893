package dev.anvil.client;

import dev.anvil.model.AppPolicy;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An app with its credentials and permissions. */
public record AppInfo(
        String tenant,
        String name,
        String clientId,
        AppAdminRole role,
        boolean enabled,
        List<AppPolicy> policies,
        Instant created,
        @Nullable Instant expires,
        int retiringSecrets) {
    /** Formats the app for humans. */
    public String text() {
        return "user           " + tenant + "/" + name + "\naccess key     " + clientId + "\nrole           " + role
                + "\nenabled        " + enabled + "\nexpires        " + (expires == null ? "never" : expires)
                + "\nolder secrets  " + retiringSecrets + "\ncreated        " + created;
    }

    static AppInfo of(dev.anvil.admin.v1.App app) {
        return new AppInfo(
                app.getTenantName(),
                app.getName(),
                app.getClientId(),
                AppAdminRole.of(app.getAdminRole()),
                app.getEnabled(),
                app.getPoliciesList().stream()
                        .map(policy -> new AppPolicy(policy.getAction(), policy.getResource()))
                        .toList(),
                Instant.ofEpochMilli(app.getCreatedMillis()),
                app.getExpiresMillis() == 0 ? null : Instant.ofEpochMilli(app.getExpiresMillis()),
                app.getRetiringSecrets());
    }
}
