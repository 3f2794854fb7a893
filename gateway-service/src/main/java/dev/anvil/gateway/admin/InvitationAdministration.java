package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.InviteNodeResponse;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.metadata.v1.NoteChangeRequest;
import dev.anvil.metadata.v1.NoteChangeResponse;
import dev.anvil.model.AdminRole;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Invites machines into the cluster, if the operator of this node has allowed it. */
@Component
final class InvitationAdministration {
    private static final Duration VALIDITY = Duration.ofMinutes(15);

    private final AdminBackendClients backends;
    private final Optional<NodeInviter> inviter;

    InvitationAdministration(AdminBackendClients backends, Optional<NodeInviter> inviter) {
        this.backends = backends;
        this.inviter = inviter;
    }

    boolean isEnabled() {
        return inviter.isPresent();
    }

    InviteNodeResponse invite() {
        NodeInviter allowed = inviter.orElseThrow(() -> new ServiceFailure(
                ServiceFailure.Kind.PRECONDITION,
                "INVITATIONS_DISABLED",
                "this node creates invitations only on its machine: run `anvil admin nodes invite` there"));
        NoteChangeResponse _ = backends.audit()
                .noteChange(NoteChangeRequest.newBuilder()
                        .setAction("node.invite")
                        .setSubject("cluster")
                        .build());
        return InviteNodeResponse.newBuilder()
                .setCommand(allowed.invite(
                        ApiCaller.current().description(), VALIDITY, ApiCaller.laterCheckOf(AdminRole.SUPER_ADMIN)))
                .setValidSeconds(VALIDITY.toSeconds())
                .build();
    }
}
