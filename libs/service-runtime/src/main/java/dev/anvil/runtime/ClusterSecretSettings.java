package dev.anvil.runtime;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** Settings that every service needs: the secret of the cluster, set as {@code ANVIL_CLUSTER_SECRET}. */
@ConfigurationProperties("anvil")
record ClusterSecretSettings(
        @DefaultValue("") String clusterSecret,
        @DefaultValue("") String clusterSecretAlsoAccepted) {
    @Override
    public String toString() {
        return "ClusterSecretSettings[hidden]";
    }
}
