package dev.anvil.gateway.background.replication;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the replication to other stores.
 *
 * @param concurrency set as {@code ANVIL_REPLICATION_CONCURRENCY}: the number of versions that this gateway copies to
 * each store at the same time; 0 leaves the work to other gateways
 * @param ca set as {@code ANVIL_REPLICATION_CA}: a PEM file with authorities to trust in addition to those of Java
 */
@ConfigurationProperties("anvil.replication")
record ReplicationSettings(
        @DefaultValue("16") int concurrency,
        @DefaultValue("") String ca) {
    static final int MAX_CONCURRENCY = 100;

    ReplicationSettings {
        throwIf(
                concurrency < 0 || concurrency > MAX_CONCURRENCY,
                "ANVIL_REPLICATION_CONCURRENCY",
                concurrency,
                "give 0 to " + MAX_CONCURRENCY + "; for more, start more gateways");
    }
}
