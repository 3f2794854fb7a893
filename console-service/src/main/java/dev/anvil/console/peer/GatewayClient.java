package dev.anvil.console.peer;

import com.github.benmanes.caffeine.cache.Cache;
import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.api.v1.Burst;
import dev.anvil.api.v1.Edit;
import dev.anvil.api.v1.FeedServiceGrpc.FeedServiceBlockingStub;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.GetIdentityRequest;
import dev.anvil.api.v1.GetIdentityResponse;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListAllowedActionsRequest;
import dev.anvil.api.v1.ListBurstsRequest;
import dev.anvil.api.v1.ListEditsRequest;
import dev.anvil.api.v1.ListRequestsRequest;
import dev.anvil.api.v1.RecentRequest;
import dev.anvil.client.AdminClient;
import dev.anvil.client.BucketOverview;
import dev.anvil.client.GatewayConnection;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.console.session.CredentialCheck;
import dev.anvil.console.session.Credentials;
import dev.anvil.console.session.UserNameLookup;
import dev.anvil.runtime.memory.MemoryAccount;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Calls the gRPC API of the gateways with the credentials of the signed-in person. All sessions share a connection;
 * their access tokens are cached.
 */
public final class GatewayClient implements CredentialCheck, UserNameLookup, AutoCloseable {
    /** An entry of a cache with its connection and access token, without the session token. */
    private static final int SESSION_BYTES = 4_096;

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(30);
    private static final Duration ROLE_LIFETIME = Duration.ofMinutes(1);
    private static final Set<Status.Code> REJECTED = Set.of(
            Status.Code.UNAUTHENTICATED,
            Status.Code.PERMISSION_DENIED,
            Status.Code.INVALID_ARGUMENT,
            Status.Code.NOT_FOUND);

    private static final Map<String, String> SECTIONS = Map.of(
            "iam:ListUsers", "access",
            "iam:ListGroups", "access",
            "iam:ListRoles", "access",
            "iam:ListPolicies", "access",
            "anvil:ListRequests", "requests");

    private final GatewayConnection connection;
    private final Cache<Credentials, GatewayConnection> sessions;
    private final Cache<Credentials, Profile> profiles;

    GatewayClient(GatewayConnection connection, MemoryAccount sessionMemory, MemoryAccount roleMemory) {
        this.connection = connection;
        this.sessions = sessionMemory.cache((key, _) -> size(key), options -> options.expireAfterAccess(IDLE_TIMEOUT));
        this.profiles = roleMemory.cache((key, _) -> size(key), options -> options.expireAfterWrite(ROLE_LIFETIME));
    }

    private static int size(Credentials credentials) {
        return SESSION_BYTES
                + 2 * credentials.sessionToken().map(String::length).orElse(0);
    }

    /** The calls for administrators. They fail with PERMISSION_DENIED if the person has no admin role. */
    public AdminClient administration(ConsoleSession session) {
        return connectionOf(session).administration();
    }

    public BucketServiceBlockingStub buckets(ConsoleSession session) {
        return connectionOf(session).buckets();
    }

    public HistoryServiceBlockingStub history(ConsoleSession session) {
        return connectionOf(session).history();
    }

    public FeedServiceBlockingStub feed(ConsoleSession session) {
        return connectionOf(session).feed();
    }

    /** Returns the bursts of a bucket, the newest first, or none if the person may not list all of it. */
    public List<Burst> bursts(ConsoleSession session, String bucket) {
        return ifAvailable(() -> history(session)
                .listBursts(ListBurstsRequest.newBuilder().setBucket(bucket).build())
                .getBurstsList());
    }

    /** Returns the edits of an object, the newest first, or none if the person may not see them. */
    public List<Edit> edits(ConsoleSession session, String bucket, String key) {
        return ifAvailable(() -> history(session)
                .listEdits(ListEditsRequest.newBuilder()
                        .setBucket(bucket)
                        .setKey(key)
                        .build())
                .getEditsList());
    }

    /** The pages of folders and files also work without authors if the catalogue is busy. */
    private static <T> List<T> ifAvailable(Supplier<List<T>> call) {
        try {
            return EmptyIfAccessDenied.get(call).orElse(List.of());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.ABORTED) {
                return List.of();
            }
            throw e;
        }
    }

    /** Returns empty if the person may not see the history of the bucket. */
    public Optional<History> historyOf(ConsoleSession session, String bucket, BucketOverview overview) {
        return overview.allows("object:read-history")
                ? EmptyIfAccessDenied.get(() -> history(session)
                        .getHistory(
                                GetHistoryRequest.newBuilder().setBucket(bucket).build()))
                : Optional.empty();
    }

    /**
     * Returns which actions of IAM the person may perform, for example {@code iam:CreateUser}.
     *
     * @param resource an ARN; with an asterisk at the end, any resource with this prefix
     */
    public Set<String> allowed(ConsoleSession session, Collection<String> actions, String resource) {
        return Set.copyOf(connectionOf(session)
                .auth()
                .listAllowedActions(ListAllowedActionsRequest.newBuilder()
                        .addAllActions(actions)
                        .setResource(resource)
                        .build())
                .getAllowedList());
    }

    /** Returns the recent requests of the person's own tenant. */
    public List<RecentRequest> requests(ConsoleSession session, ListRequestsRequest filter) {
        return connectionOf(session).requests().listRequests(filter).getRequestsList();
    }

    /** Returns which of the pages "access" and "requests" the person can use. */
    public Set<String> sections(ConsoleSession session) {
        if (isAdministrator(session)) {
            return Set.copyOf(SECTIONS.values());
        }
        try {
            return allowed(session, SECTIONS.keySet(), "arn:aws:iam::*").stream()
                    .map(SECTIONS::get)
                    .collect(Collectors.toSet());
        } catch (StatusRuntimeException _) {
            // The page that reports the failure has the menu too.
            return Set.of();
        }
    }

    /**
     * The signed-in person.
     *
     * @param name the access key ID while no gateway answers
     * @param role what the person may do on the administration pages
     */
    public record Profile(String name, String tenant, AdminRole role) {
        /** Sessions outlive their access keys. Those of deleted keys have one name, and so one share of the memory. */
        String qualifiedName() {
            return tenant.isEmpty() ? "" : tenant + "/" + name;
        }
    }

    public Profile profile(ConsoleSession session) {
        return profiles.get(session.credentials(), credentials -> {
            GatewayConnection gateway = connectionOf(session);
            try {
                GetIdentityResponse caller = gateway.auth().getIdentity(GetIdentityRequest.getDefaultInstance());
                return new Profile(caller.getName(), caller.getTenant(), roleOf(gateway));
            } catch (StatusRuntimeException _) {
                return new Profile(credentials.accessKeyId(), "", AdminRole.ADMIN_ROLE_NONE);
            }
        });
    }

    @Override
    public String qualifiedName(ConsoleSession session) {
        return profile(session).qualifiedName();
    }

    /** Returns what the person may do on the administration pages. */
    public AdminRole role(ConsoleSession session) {
        return profile(session).role();
    }

    /** Returns whether the person has an admin role, which may be that of a viewer. */
    public boolean isAdministrator(ConsoleSession session) {
        return role(session) != AdminRole.ADMIN_ROLE_NONE;
    }

    private static AdminRole roleOf(GatewayConnection gateway) {
        try {
            return gateway.administration()
                    .users()
                    .getCaller(GetCallerRequest.getDefaultInstance())
                    .getAdminRole();
        } catch (StatusRuntimeException _) {
            return AdminRole.ADMIN_ROLE_NONE;
        }
    }

    @Override
    public boolean accepts(Credentials credentials) {
        try {
            var _ = connect(credentials).token(List.of());
            return true;
        } catch (StatusRuntimeException e) {
            if (REJECTED.contains(e.getStatus().getCode())) {
                return false;
            }
            throw e;
        }
    }

    private GatewayConnection connectionOf(ConsoleSession session) {
        return sessions.get(session.credentials(), this::connect);
    }

    private GatewayConnection connect(Credentials credentials) {
        return connection.withCredentials(
                credentials.accessKeyId(),
                credentials.secretAccessKey(),
                credentials.sessionToken().orElse(""));
    }

    @Override
    public void close() {
        connection.close();
    }
}
