package dev.anvil.runtime.membership.peer;

import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.membership.AnnouncementSource;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.membership.MembershipLinkTimings;
import dev.anvil.runtime.setting.HostPort;
import java.util.List;

/** Creates links that use gRPC. */
public final class MembershipLinkFactory {
    private MembershipLinkFactory() {}

    /**
     * Creates a link without starting it.
     *
     * @param processNodeId the id of the process that the service is part of; empty for a service that runs alone
     * @param nodeName the name of the node for operators
     */
    public static MembershipLink link(
            ServiceChannelFactory channels,
            List<HostPort> peers,
            String processNodeId,
            String nodeName,
            AnnouncementSource announcements) {
        return new MembershipLink(
                peers,
                peer -> new GrpcMembershipStream(channels.open(peer), processNodeId, nodeName),
                announcements,
                MembershipLinkTimings.DEFAULT);
    }
}
