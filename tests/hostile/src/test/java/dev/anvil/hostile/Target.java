package dev.anvil.hostile;

import dev.anvil.client.CaFile;
import dev.anvil.client.GatewayConnection;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.util.List;

/**
 * The ports of a running suite, including the internal ones, and the credentials of a user with all permissions in its
 * tenant.
 *
 * @param database the global catalogue with its password, to prepare what would take a client minutes
 * @param slowServer the identity provider, directory, webhook and replica of the suite
 */
record Target(
        URI s3,
        URI api,
        URI management,
        URI console,
        List<URI> services,
        int gossip,
        URI slowServer,
        URI database,
        SigV4 credentials) {
    /** Anonymous clients may read its objects. */
    static final String PUBLIC_BUCKET = "public";

    /** Its events are sent to a slow webhook, and its versions to a slow replica. */
    static final String REPLICATED_BUCKET = "replicated";

    static final String SMALL_OBJECT = "small";
    static final String LARGE_OBJECT = "large";

    List<URI> httpPorts() {
        return List.of(s3, api, management, console);
    }

    /** Returns both ports that serve S3. An attack on S3 uses them at the same time. */
    List<URI> s3Ports() {
        return List.of(s3, api);
    }

    /** Returns the S3 port for even numbers, and the shared port for odd ones. */
    URI s3Port(int number) {
        return number % 2 == 0 ? s3 : api;
    }

    GatewayConnection connect() {
        String id = credentials.keyId();
        return usesTls(api)
                ? new GatewayConnection(
                        api.getHost(),
                        api.getPort(),
                        new CaFile(SuiteCertificate.CERTIFICATE),
                        id,
                        credentials.secret())
                : new GatewayConnection(api.getHost(), api.getPort(), false, id, credentials.secret());
    }

    /** Opens a gRPC channel without credentials. */
    static ManagedChannel channel(URI port) {
        ChannelCredentials transport = usesTls(port)
                ? TlsChannelCredentials.newBuilder()
                        .keyManager(SuiteCertificate.MANAGERS.getKeyManagers())
                        .trustManager(SuiteCertificate.MANAGERS.getTrustManagers())
                        .build()
                : InsecureChannelCredentials.create();
        return NettyChannelBuilder.forAddress(port.getHost(), port.getPort(), transport)
                .build();
    }

    static boolean usesTls(URI port) {
        return port.getScheme().equals("https");
    }

    /** Returns an access token of the user for the gRPC API. */
    String token() {
        try (GatewayConnection server = connect()) {
            return server.token(List.of()).getAccessToken();
        }
    }

    /** Returns the head of an anonymous request for S3. */
    String head(String methodAndPath, String... headers) {
        return head(s3, methodAndPath, headers);
    }

    static String head(URI server, String methodAndPath, String... headers) {
        StringBuilder head = new StringBuilder(methodAndPath + " HTTP/1.1\r\nHost: " + server.getAuthority() + "\r\n");
        for (String header : headers) {
            head.append(header).append("\r\n");
        }
        return head.append("\r\n").toString();
    }
}
