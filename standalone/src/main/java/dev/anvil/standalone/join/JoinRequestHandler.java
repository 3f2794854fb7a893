package dev.anvil.standalone.join;

import dev.anvil.datafolder.EnvFile;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import dev.anvil.standalone.join.InvitationKey.Sender;
import dev.anvil.standalone.join.Invitations.Invitation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Gives the settings of the cluster to a machine that was invited and can be reached. */
public final class JoinRequestHandler {
    static final String UNREACHABLE = "UNREACHABLE_PORTS";

    private final Invitations invitations;
    private final Supplier<Map<String, String>> clusterSettings;
    private final AuditTrail audit;
    private final InstantSource clock;

    /** Records that a node has joined. */
    @FunctionalInterface
    public interface AuditTrail {
        void nodeJoined(String actor, String node);
    }

    public JoinRequestHandler(
            Invitations invitations,
            Supplier<Map<String, String>> clusterSettings,
            AuditTrail audit,
            InstantSource clock) {
        this.invitations = invitations;
        this.clusterSettings = clusterSettings;
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * Answers a request that is encrypted with the key of an invitation. The number of attempts is not limited, because
     * a code has 128 random bits.
     */
    public byte[] admit(String invitationId, byte[] request) {
        Invitation invitation =
                invitations.find(invitationId, clock.instant()).orElseThrow(JoinRequestHandler::unknownInvitation);
        JoiningNodeAddresses node = invitation
                .key()
                .decrypt(Sender.NEW_NODE, request)
                .map(JoiningNodeAddresses::of)
                .orElseThrow(JoinRequestHandler::unknownInvitation);
        List<String> unreachable = node.unreachable();
        if (!unreachable.isEmpty()) {
            return answer(invitation, Map.of(UNREACHABLE, String.join(", ", unreachable)));
        }
        // Before the secrets leave this node: an entry without a node is better than a node without an entry.
        audit.nodeJoined(invitation.invitedBy(), node.toString());
        if (!use(invitation)) {
            throw unknownInvitation();
        }
        return answer(invitation, clusterSettings.get());
    }

    private boolean use(Invitation invitation) {
        try {
            return invitations.use(invitation.key().id());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete an invitation that was used", e);
        }
    }

    private static byte[] answer(Invitation invitation, Map<String, String> values) {
        return invitation.key().encrypt(Sender.INVITING_NODE, new EnvFile(values));
    }

    private static ServiceFailure unknownInvitation() {
        return new ServiceFailure(
                Kind.NOT_FOUND,
                "NO_SUCH_INVITATION",
                "the invitation has expired, was already used, or is no longer valid. Create a new one with"
                        + " `anvil admin nodes invite`");
    }
}
