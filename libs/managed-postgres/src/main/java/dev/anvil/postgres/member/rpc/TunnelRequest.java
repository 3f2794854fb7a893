package dev.anvil.postgres.member.rpc;

import dev.anvil.failover.v1.TunnelTarget;
import java.io.IOException;

/**
 * Asks for a connection to the primary of a term.
 *
 * @param caller the id of the node that asks
 */
public record TunnelRequest(Purpose purpose, String caller, int term) {
    public enum Purpose {
        SESSION,
        /** It has passed another member already, and is not forwarded again. */
        FORWARDED_SESSION,
        REPLICATION
    }

    static TunnelRequest of(TunnelTarget target) throws IOException {
        Purpose purpose = switch (target.getPurpose()) {
            case PURPOSE_SESSION -> Purpose.SESSION;
            case PURPOSE_FORWARDED_SESSION -> Purpose.FORWARDED_SESSION;
            case PURPOSE_REPLICATION -> Purpose.REPLICATION;
            case PURPOSE_UNSPECIFIED, UNRECOGNIZED -> throw new IOException("the connection has no known purpose");
        };
        return new TunnelRequest(purpose, target.getCaller(), target.getTerm());
    }

    TunnelTarget toMessage() {
        return TunnelTarget.newBuilder()
                .setPurpose(TunnelTarget.Purpose.valueOf("PURPOSE_" + purpose))
                .setCaller(caller)
                .setTerm(term)
                .build();
    }
}
