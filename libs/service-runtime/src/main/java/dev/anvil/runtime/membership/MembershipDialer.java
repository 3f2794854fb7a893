package dev.anvil.runtime.membership;

import dev.anvil.runtime.setting.HostPort;

/** Opens streams to membership processes. */
@FunctionalInterface
public interface MembershipDialer {
    /** Does not wait for the connection. Problems are reported when the stream is used. */
    MembershipStream dial(HostPort peer);
}
