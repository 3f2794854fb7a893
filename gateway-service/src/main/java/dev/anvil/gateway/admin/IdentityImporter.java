package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.ImportIdentityRequest;
import dev.anvil.admin.v1.ImportIdentityResponse;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Kind;
import dev.anvil.model.TenantId;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Creates users, groups, policies and access keys that come from another store. */
@Component
final class IdentityImporter {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Set<String> ACTIONS = Set.of(
            "AddUserToGroup",
            "AttachGroupPolicy",
            "AttachUserPolicy",
            "CreateGroup",
            "CreatePolicy",
            "CreateUser",
            "ImportAccessKey");

    private final TenantIamClient iam;
    private final IdentityCatalogue catalogue;
    private final AdminBackendClients backends;

    IdentityImporter(AdminBackendClients backends, TenantIamClient iam, IdentityCatalogue catalogue) {
        this.backends = backends;
        this.iam = iam;
        this.catalogue = catalogue;
    }

    ImportIdentityResponse execute(ImportIdentityRequest request) {
        if (!ACTIONS.contains(request.getAction())) {
            throw ServiceFailure.invalid("the action must be one of " + String.join(", ", ACTIONS));
        }
        String document = request.getParametersOrDefault("PolicyDocument", "");
        if (!document.isEmpty()) {
            try {
                Policy _ = Policy.ofIdentity("", document);
            } catch (MalformedPolicyException e) {
                throw ServiceFailure.invalid(String.valueOf(e.getMessage()));
            }
        }
        Tenant account = backends.tenant(request.getTenant());
        try {
            iam.execute(account, request.getAction(), request.getParametersMap());
        } catch (ServiceFailure failure) {
            if (!failure.is(RefusalReason.ALREADY_EXISTS) || !isRepeated(account, request)) {
                throw failure;
            }
        }
        return ImportIdentityResponse.getDefaultInstance();
    }

    /**
     * An import can be repeated. But it must not give permissions and access keys to a user or group that was created
     * in another way and happens to have the same name, so the path must be the same as well.
     */
    private boolean isRepeated(Tenant account, ImportIdentityRequest request) {
        return switch (request.getAction()) {
            case "CreateUser" -> exists(account, Kind.USER, "user", request.getParametersOrThrow("UserName"), request);
            case "CreateGroup" ->
                exists(account, Kind.GROUP, "group", request.getParametersOrThrow("GroupName"), request);
            case "CreatePolicy" -> isSamePolicy(account, request);
            default -> true;
        };
    }

    /** The text is not replaced, because users of another store, or of Anvil itself, may have this policy too. */
    private boolean isSamePolicy(Tenant account, ImportIdentityRequest request) {
        String arn = "arn:aws:iam::" + account.getAccountId() + ":policy" + request.getParametersOrDefault("Path", "/")
                + request.getParametersOrThrow("PolicyName");
        Optional<String> stored = catalogue.policy(TenantId.parse(account.getTenantId()), arn, "");
        JsonNode imported = JSON.readTree(request.getParametersOrDefault("PolicyDocument", ""));
        if (stored.isPresent() && !unordered(JSON.readTree(stored.get())).equals(unordered(imported))) {
            throw ServiceFailure.invalid(
                    "it has another text in Anvil: detach and delete " + arn + ", and repeat the import");
        }
        return stored.isPresent();
    }

    /** MinIO exports the actions and resources of a statement in a random order. */
    private static Object unordered(JsonNode node) {
        if (node.isObject()) {
            return node.properties().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, entry -> unordered(entry.getValue())));
        }
        return node.isArray()
                ? node.values().stream().map(IdentityImporter::unordered).collect(Collectors.toSet())
                : node;
    }

    private boolean exists(Tenant account, Kind kind, String type, String name, ImportIdentityRequest request) {
        String resource = ":" + type + request.getParametersOrDefault("Path", "/") + name;
        return catalogue
                .find(TenantId.parse(account.getTenantId()), kind, name)
                .filter(existing -> existing.arn().endsWith(resource))
                .isPresent();
    }
}
