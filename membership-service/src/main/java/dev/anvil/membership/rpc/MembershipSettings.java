package dev.anvil.membership.rpc;

import dev.anvil.membership.view.SilentNodeTimeouts;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.RegionSettingParser;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the membership service.
 *
 * @param nodeName the name of the node for operators; blank for that of the machine
 * @param publicAddress HOST:PORT at which others reach this peer; blank for the address that it listens on
 */
@ConfigurationProperties("anvil.membership")
record MembershipSettings(
        @DefaultValue("") String region,
        @DefaultValue("") String zone,
        @DefaultValue("") String nodeName,
        @DefaultValue("") String publicAddress,
        @DefaultValue("3s") Duration suspectAfter,
        @DefaultValue("10s") Duration downAfter,
        @DefaultValue("10m") Duration pruneAfter,
        @DefaultValue("4s") Duration settleFor,
        @DefaultValue("5s") Duration useEvery) {

    RegionName regionName() {
        return RegionSettingParser.parse(region);
    }

    SilentNodeTimeouts timings() {
        try {
            return new SilentNodeTimeouts(suspectAfter, downAfter, pruneAfter, settleFor, useEvery);
        } catch (IllegalArgumentException e) {
            throw new InvalidSettingException("anvil.membership", "invalid order", String.valueOf(e.getMessage()));
        }
    }
}
