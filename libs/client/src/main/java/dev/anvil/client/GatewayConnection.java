package dev.anvil.client;

import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.AuthServiceGrpc.AuthServiceBlockingStub;
import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.api.v1.FeedServiceGrpc;
import dev.anvil.api.v1.FeedServiceGrpc.FeedServiceBlockingStub;
import dev.anvil.api.v1.GetAccessTokenRequest;
import dev.anvil.api.v1.GetAccessTokenResponse;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.api.v1.RequestServiceGrpc;
import dev.anvil.api.v1.RequestServiceGrpc.RequestServiceBlockingStub;
import dev.anvil.model.ConsoleUserAgent;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.time.Duration;
import java.util.List;

/** A connection to a gateway for one command. The access token is fetched with the first call. */
public final class GatewayConnection implements AutoCloseable {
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
    public static GatewayConnection ofConsole(String host, int port, ChannelCredentials transport) {
        return new GatewayConnection(new GatewayChannel(host, port, transport, ConsoleUserAgent.PREFIX), "", "", "");
    }

    private static ChannelCredentials transport(boolean tls) {
        return tls ? TlsChannelCredentials.create() : InsecureChannelCredentials.create();
    }

    private GatewayConnection(GatewayChannel opened, String clientId, String clientSecret, String sessionToken) {
        this(opened, clientId, clientSecret, sessionToken, Long.MAX_VALUE);
    }

    private GatewayConnection(
            GatewayChannel opened, String clientId, String clientSecret, String sessionToken, long maxSeconds) {
        this.opened = opened;
        this.channel = ClientInterceptors.intercept(opened.channel(), credentials, new CallDeadlines(maxSeconds));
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

    /** Returns the same connection with a shorter deadline for each call. Closing either closes both. */
    public GatewayConnection withDeadline(Duration deadline) {
        return new GatewayConnection(opened, clientId, clientSecret, sessionToken, deadline.toSeconds());
    }

    /** The address of the server. */
    public String address() {
        return channel.authority();
    }

    public GetAccessTokenResponse token(List<String> scopes) {
        return AuthServiceGrpc.newBlockingStub(channel)
                .getAccessToken(GetAccessTokenRequest.newBuilder()
                        .setClientId(clientId)
                        .setClientSecret(clientSecret)
                        .setSessionToken(sessionToken)
                        .addAllScopes(scopes)
                        .build());
    }

    public ObjectServiceClient objects() {
        return new ObjectServiceClient(
                ObjectServiceGrpc.newBlockingStub(channel).withCallCredentials(credentials),
                ObjectServiceGrpc.newBlockingV2Stub(channel).withCallCredentials(credentials));
    }

    public BucketServiceBlockingStub buckets() {
        return BucketServiceGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public HistoryServiceBlockingStub history() {
        return HistoryServiceGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public FeedServiceBlockingStub feed() {
        return FeedServiceGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public RequestServiceBlockingStub requests() {
        return RequestServiceGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public AuthServiceBlockingStub auth() {
        return AuthServiceGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public AdminClient administration() {
        return new AdminClient(channel, credentials);
    }

    @Override
    public void close() {
        opened.close();
    }
}
