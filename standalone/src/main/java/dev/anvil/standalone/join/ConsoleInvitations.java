package dev.anvil.standalone.join;

import dev.anvil.gateway.admin.NodeInviter;
import dev.anvil.model.CommandFailure;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/** Creates the same invitations as {@code anvil admin nodes invite}, for a node that is in a network. */
public record ConsoleInvitations(UpSettings settings, Invitations invitations) implements NodeInviter {
    @Override
    public String invite(String actor, Duration validity, BooleanSupplier stillPermitted) {
        try {
            return new JoinToken(
                            settings.network().orElseThrow().host(),
                            settings.api().port(),
                            settings.s3().port(),
                            settings.cluster().listen().port(),
                            invitations.create(Instant.now(), validity, actor, stillPermitted))
                    .command();
        } catch (CommandFailure e) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.PRECONDITION, "TOO_MANY_INVITATIONS", String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot store an invitation", e);
        }
    }
}
