package dev.anvil.client;

import dev.anvil.admin.v1.AdminServiceGrpc;
import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.GetAccessTokenRequest;
import dev.anvil.api.v1.GetAccessTokenResponse;
import dev.anvil.api.v1.GetIdentityRequest;
import dev.anvil.api.v1.GetIdentityResponse;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.api.v1.ListAllowedActionsRequest;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.api.v1.RequestServiceGrpc;
import dev.anvil.client.history.HistoryServiceClient;
import dev.anvil.model.ConsoleUserAgent;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A connection to a gateway for one command. The access token is fetched with the first call. */
public final class GatewayConnection implements AutoCloseable {
    private static final long TOKEN_DEADLINE_SECONDS = 20;

    private final GatewayChannel opened;
    private final Channel channel;
    private final String clientId;
    private final String clientSecret;
    private final String sessionToken;
    private final BearerTokenCallCredentials credentials = new BearerTokenCallCredentials(() -> token(List.of()));

    public GatewayConnection(String host, int port, boolean tls, String clientId, String clientSecret) {
        this(host, port, transport(tls), clientId, clientSecret);
    }

    /** Connects by TLS to a server whose certificate is signed by the given authority. */
    public GatewayConnection(String host, int port, CaFile caFile, String clientId, String clientSecret) {
        this(host, port, caFile.credentials(), clientId, clientSecret);
    }

    private GatewayConnection(
            String host, int port, ChannelCredentials transport, String clientId, String clientSecret) {
        this(new GatewayChannel(host, port, transport, null), clientId, clientSecret, "");
    }

    /** Returns a connection of the console, to which {@link #withCredentials} adds the credentials of each person. */
    public static GatewayConnection ofConsole(String host, int port, boolean tls) {
        return new GatewayConnection(
                new GatewayChannel(host, port, transport(tls), ConsoleUserAgent.PREFIX), "", "", "");
    }

    private static ChannelCredentials transport(boolean tls) {
        return tls ? TlsChannelCredentials.create() : InsecureChannelCredentials.create();
    }

    private GatewayConnection(GatewayChannel opened, String clientId, String clientSecret, String sessionToken) {
        this.opened = opened;
        this.channel = ClientInterceptors.intercept(opened.channel(), credentials);
        this.clientId = clientId;
        this.clientSecret = clientSecret;
        this.sessionToken = sessionToken;
    }

    /**
     * Returns the same connection with other credentials. Closing either closes both.
     *
     * @param otherToken the session token of temporary credentials, or empty
     */
    public GatewayConnection withCredentials(String otherId, String otherSecret, String otherToken) {
        return new GatewayConnection(opened, otherId, otherSecret, otherToken);
    }

    /** The address of the server. */
    public String address() {
        return channel.authority();
    }

    /** An access token and its remaining lifetime. */
    public record Token(String value, long seconds) {}

    public Token token(List<String> scopes) {
        GetAccessTokenResponse response = AuthServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TOKEN_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .getAccessToken(GetAccessTokenRequest.newBuilder()
                        .setClientId(clientId)
                        .setClientSecret(clientSecret)
                        .setSessionToken(sessionToken)
                        .addAllScopes(scopes)
                        .build());
        return new Token(response.getAccessToken(), response.getExpiresIn());
    }

    /**
     * Returns which actions the caller may perform.
     *
     * @param actions as in policies, for example {@code iam:CreateUser}
     * @param resource an ARN of IAM; with an asterisk at the end, any resource with this prefix
     */
    public Set<String> allowed(Collection<String> actions, String resource) {
        return Set.copyOf(AuthServiceGrpc.newBlockingStub(channel)
                .withCallCredentials(credentials)
                .withDeadlineAfter(TOKEN_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .listAllowedActions(ListAllowedActionsRequest.newBuilder()
                        .addAllActions(actions)
                        .setResource(resource)
                        .build())
                .getAllowedList());
    }

    /** Returns the newest 100 requests of the caller's tenant that match. Needs {@code anvil:ListRequests}. */
    public List<RequestInfo> requests(RequestFilter filter) {
        return RequestInfo.of(RequestServiceGrpc.newBlockingStub(channel)
                .withCallCredentials(credentials)
                .withDeadlineAfter(TOKEN_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .listRequests(filter.message()));
    }

    /** The name of the user, or ROLE/SESSION for the session of a role, and its tenant. */
    public record CallerName(String name, String tenant) {}

    public CallerName callerName() {
        GetIdentityResponse identity = AuthServiceGrpc.newBlockingStub(channel)
                .withCallCredentials(credentials)
                .withDeadlineAfter(TOKEN_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .getIdentity(GetIdentityRequest.getDefaultInstance());
        return new CallerName(identity.getName(), identity.getTenant());
    }

    public BucketServiceClient buckets() {
        return new BucketServiceClient(
                BucketServiceGrpc.newBlockingStub(channel).withCallCredentials(credentials));
    }

    public ObjectServiceClient objects() {
        return new ObjectServiceClient(
                ObjectServiceGrpc.newBlockingStub(channel).withCallCredentials(credentials),
                ObjectServiceGrpc.newBlockingV2Stub(channel).withCallCredentials(credentials));
    }

    public HistoryServiceClient history() {
        return new HistoryServiceClient(
                HistoryServiceGrpc.newBlockingStub(channel).withCallCredentials(credentials));
    }

    public AdminServiceClient administration() {
        return new AdminServiceClient(AdminServiceGrpc.newBlockingStub(channel).withCallCredentials(credentials));
    }

    @Override
    public void close() {
        opened.close();
    }
}
