package dev.anvil.gateway.protocol.minio;

import static java.util.Map.entry;

import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.protocol.query.AwsQueryApi;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.UserId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;

/**
 * The operations of MinIO's administration API. Only administrators of the installation can use them, except those for
 * a user's own access keys.
 */
final class MinioAdminOperations implements MinioAdminApi {
    private static final JsonMapper JSON = new JsonMapper();

    private static final String RECONSTRUCTION =
            "Anvil reconstructs lost data without a command; `anvil status` shows the progress.";

    /** What to do instead of operations that Anvil does not have, by the beginning of their paths. */
    private static final List<Map.Entry<String, String>> ALTERNATIVES = List.of(
            entry("service", "Restart Anvil with `anvil down` and `anvil up`, or with the service manager."),
            entry("update", "Install the new version of Anvil and restart it."),
            entry("heal", RECONSTRUCTION),
            entry("background-heal", RECONSTRUCTION),
            entry("set-bucket-quota", "Use `anvil admin buckets update`."),
            entry("get-bucket-quota", "Use `anvil admin buckets show`."),
            entry("export-iam", "Use `aws iam get-account-authorization-details`."),
            entry("import-iam", "Use `anvil admin import-minio`."),
            entry("export-bucket-metadata", "Read each setting with its own command, such as `mc ilm rule export`."),
            entry("trace", "Use the access log, or the recent requests in the console."),
            entry("log", "Use `anvil logs`, or read the output of the services."));

    /** {@link AccessKeyOperations} limits other callers than administrators to their own access keys. */
    private static final Set<String> FOR_ALL_USERS = Set.of(
            "PUT add-service-account",
            "DELETE delete-service-account",
            "GET info-service-account",
            "GET info-access-key",
            "GET list-service-accounts",
            "GET list-access-keys-bulk");

    private static final Duration MAX_WAIT_OF_USERS = Duration.ofSeconds(5);

    private interface Operation {
        S3Response execute(MinioAdminCall call);
    }

    private final Map<String, Operation> operations;
    private final AwsQueryApi iam;
    private final CredentialLookup credentials;
    private final PayloadCipher cipher;

    /** The cipher derives one key at a time. Users take turns, so that they cannot keep administrators from it. */
    private final Semaphore turnOfUsers = new Semaphore(1, true);

    /** The users that have the turn or wait for it. Each has one entry, so that it cannot fill the queue. */
    private final Set<UserId> activeUsers = ConcurrentHashMap.newKeySet();

    MinioAdminOperations(AwsQueryApi iam, CredentialLookup credentials, PayloadCipher cipher, AdminInfoOperation info) {
        this.iam = iam;
        this.credentials = credentials;
        this.cipher = cipher;
        this.operations = Map.ofEntries(
                entry("GET info", plain(info::describe)),
                entry("GET datausageinfo", plain(info::describeUsage)),
                entry("PUT add-user", change(UserOperations::add)),
                entry("DELETE remove-user", change(UserOperations::remove)),
                entry("GET list-users", encrypted(UserOperations::list)),
                entry("GET user-info", plain(UserOperations::info)),
                entry("PUT set-user-status", change(UserOperations::setStatus)),
                entry("PUT add-canned-policy", change(PolicyOperations::add)),
                entry("DELETE remove-canned-policy", change(PolicyOperations::remove)),
                entry("GET list-canned-policies", plain(PolicyOperations::list)),
                entry("GET info-canned-policy", plain(PolicyOperations::info)),
                entry("POST idp/builtin/policy/attach", encrypted(PolicyOperations::attach)),
                entry("POST idp/builtin/policy/detach", encrypted(PolicyOperations::detach)),
                entry("GET idp/builtin/policy-entities", encrypted(PolicyOperations::entities)),
                entry("PUT set-user-or-group-policy", change(PolicyOperations::set)),
                entry("PUT update-group-members", change(GroupOperations::changeMembers)),
                entry("GET group", plain(GroupOperations::info)),
                entry("GET groups", plain(GroupOperations::list)),
                entry("PUT set-group-status", change(GroupOperations::setStatus)),
                entry("PUT add-service-account", encrypted(AccessKeyOperations::add)),
                entry("POST update-service-account", changeWithStatus204(AccessKeyOperations::change)),
                entry("DELETE delete-service-account", changeWithStatus204(AccessKeyOperations::remove)),
                entry("GET info-service-account", encrypted(AccessKeyOperations::info)),
                entry("GET info-access-key", encrypted(AccessKeyOperations::info)),
                entry("GET list-service-accounts", encrypted(AccessKeyOperations::list)),
                entry("GET list-access-keys-bulk", encrypted(AccessKeyOperations::listByUser)));
    }

    private static Operation plain(Function<MinioAdminCall, Object> operation) {
        return call -> json(JSON.writeValueAsBytes(operation.apply(call)));
    }

    /** Responses that may contain secrets, or did in an earlier version of MinIO. */
    private static Operation encrypted(Function<MinioAdminCall, Object> operation) {
        return call -> json(call.encrypt(JSON.writeValueAsBytes(operation.apply(call))));
    }

    private static S3Response json(byte[] body) {
        return S3Response.ok().header("Content-Type", "application/json").document(out -> out.write(body));
    }

    private static Operation change(Consumer<MinioAdminCall> operation) {
        return call -> {
            operation.accept(call);
            return S3Response.ok();
        };
    }

    private static Operation changeWithStatus204(Consumer<MinioAdminCall> operation) {
        return call -> {
            operation.accept(call);
            return S3Response.noContent();
        };
    }

    @Override
    public boolean supports(String operation) {
        return operations.containsKey(operation);
    }

    @Override
    public S3Response execute(MinioAdminRequest request) {
        Operation operation = operations.get(request.operation());
        if (operation == null) {
            throw MinioAdminException.notImplemented("Anvil does not support the operation '" + request.operation()
                    + "' of MinIO's administration API." + alternative(request.operation()));
        }
        if (request.key().owner().isSuperAdmin(credentials)) {
            return operation.execute(new MinioAdminCall(request, true, iam, cipher));
        }
        if (!FOR_ALL_USERS.contains(request.operation())) {
            throw MinioAdminException.notAnAdministrator();
        }
        Caller.User user = request.key().owner();
        if (user.session() != null || user.permissions().accessKeyPolicy() != null) {
            throw new MinioAdminException(
                    403,
                    "AccessDenied",
                    "Temporary credentials and access keys with a policy of their own cannot manage access keys.");
        }
        if (!activeUsers.add(user.id())) {
            throw new MinioAdminException(503, "SlowDown", "Another request of this user is in progress. Try again.");
        }
        try {
            return executeInTurn(operation, new MinioAdminCall(request, false, iam, cipher));
        } finally {
            activeUsers.remove(user.id());
        }
    }

    private S3Response executeInTurn(Operation operation, MinioAdminCall call) {
        PayloadCipher.acquire(turnOfUsers, MAX_WAIT_OF_USERS);
        try {
            return operation.execute(call);
        } finally {
            turnOfUsers.release();
        }
    }

    private static String alternative(String operation) {
        String path = operation.substring(operation.indexOf(' ') + 1);
        return ALTERNATIVES.stream()
                .filter(alternative -> path.startsWith(alternative.getKey()))
                .findFirst()
                .map(alternative -> " " + alternative.getValue())
                .orElse("");
    }
}
