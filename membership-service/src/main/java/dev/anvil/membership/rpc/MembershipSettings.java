package dev.anvil.membership.rpc;

import dev.anvil.membership.view.SilentNodeTimeouts;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.RegionSettingParser;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * Settings of the membership service.
 *
 * @param nodeName the name of the node for operators; blank for that of the machine
 * @param publicAddress HOST:PORT at which others reach this peer; blank for the address that it listens on
 */
@ConfigurationProperties("anvil")
record MembershipSettings(
        @Name("own-region") @DefaultValue("") String region,
        @DefaultValue("") String zone,
        @DefaultValue("") String nodeName,
        @Name("membership.public-addr") @DefaultValue("") String publicAddress,
        @DefaultValue("3s") Duration suspectAfter,
        @DefaultValue("10s") Duration downAfter,
        @DefaultValue("10m") Duration pruneAfter,
        @Name("membership.settle-for") @DefaultValue("4s") Duration settleFor,
        @Name("membership.use-every") @DefaultValue("5s") Duration useEvery) {

    RegionName regionName() {
        return RegionSettingParser.parse(region);
    }

    SilentNodeTimeouts timings() {
        try {
            return new SilentNodeTimeouts(suspectAfter, downAfter, pruneAfter, settleFor, useEvery);
        } catch (IllegalArgumentException e) {
            throw new InvalidSettingException(
                    "ANVIL_SUSPECT_AFTER, ANVIL_DOWN_AFTER or ANVIL_PRUNE_AFTER",
                    "out of order",
                    String.valueOf(e.getMessage()));
        }
    }
}
