package dev.anvil.gc.history;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** @param reclaimDelay the setting of the metadata service, after which the shards of deleted history are deleted */
@ConfigurationProperties("anvil")
record HistorySpaceSettings(@DefaultValue("30s") Duration reclaimDelay) {}
