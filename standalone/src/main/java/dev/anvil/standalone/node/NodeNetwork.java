package dev.anvil.standalone.node;

import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.tls.ClusterCertificates;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * The connections of this process with other nodes. They exist before the services, because the databases need them.
 *
 * @param local the servers that the services of this process reach without a socket
 * @param tls the certificates for connections to other nodes, if they use TLS
 */
public record NodeNetwork(
        InProcessServers local, Optional<ClusterTls> tls, ServiceChannelFactory channels, InterNodeGrpcServer server) {
    /** Does not open a port yet. */
    public static NodeNetwork of(UpSettings settings, Secrets secrets) {
        LiveSecret secret = secrets.live().cluster();
        Optional<ClusterTls> tls = ClusterTls.of(settings.environment())
                .or(() -> settings.usesClusterTls()
                        ? Optional.of(ClusterCertificates.following(secret, InstantSource.system()))
                        : Optional.empty());
        ServiceCredential credential = new ServiceCredential(ClusterSecret.following(secret), InstantSource.system());
        InProcessServers inProcess = new InProcessServers();
        return new NodeNetwork(
                inProcess,
                tls,
                new ServiceChannelFactory(credential, inProcess, tls),
                new InterNodeGrpcServer(credential));
    }

    /** Returns the channels with which a command calls the nodes of a cluster. */
    public static ServiceChannelFactory clientOf(Map<String, String> variables) {
        String name = InstanceVariables.CLUSTER_SECRET;
        String value = variables.getOrDefault(name, "");
        if (value.isBlank()) {
            throw new InvalidSettingException(name, "not set", "set it, so that the other nodes answer");
        }
        return clientOf(
                variables,
                new LiveSecret(
                        SecretState.in(variables, SecretKind.CLUSTER_SECRET).values()));
    }

    public static ServiceChannelFactory clientOf(Map<String, String> variables, LiveSecret secret) {
        return new ServiceChannelFactory(
                new ServiceCredential(ClusterSecret.following(secret), InstantSource.system()),
                new InProcessServers(),
                ClusterTls.of(variables)
                        .or(() -> Optional.of(ClusterCertificates.following(secret, InstantSource.system()))));
    }

    /** In a network, other nodes call the services of this one through a single port. */
    public void listen(UpSettings settings) throws IOException {
        if (settings.separateNodePort().isPresent()) {
            var _ = server.start(settings.separateNodePort().get(), tls.orElseThrow());
        } else if (settings.network().isPresent()) {
            server.startBehindGateway();
            server.standInForGateway(settings.api(), tls.orElseThrow());
        }
    }
}
