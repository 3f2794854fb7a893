package dev.anvil.runtime.credential;

import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings that every service needs: the secret of the cluster, set as {@code ANVIL_CLUSTER_SECRET}.
 *
 * @param clusterTls whether the port of this service demands mutual TLS
 */
@ConfigurationProperties("anvil")
public record ClusterSecretSettings(
        @DefaultValue("") String clusterSecret,
        @DefaultValue("") String clusterSecretAlsoAccepted,
        @DefaultValue("true") boolean clusterTls) {
    /** Returns the secret that signs, followed by those that are also accepted. */
    public LiveSecret values() {
        return new LiveSecret(
                Stream.concat(Stream.of(clusterSecret), LiveSecret.split(clusterSecretAlsoAccepted).stream())
                        .toList());
    }

    @Override
    public String toString() {
        return "ClusterSecretSettings[hidden]";
    }
}
