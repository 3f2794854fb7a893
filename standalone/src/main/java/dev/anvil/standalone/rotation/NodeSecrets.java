package dev.anvil.standalone.rotation;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.standalone.join.Invitations;
import dev.anvil.standalone.rotation.rpc.SecretHolder;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import dev.anvil.standalone.setting.Secrets;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** The secrets of this node. */
public record NodeSecrets(String nodeId, DataFolder folder, Secrets secrets, Copies copies) implements SecretHolder {
    /** The places besides {@code secrets.env} that have secrets. */
    public interface Copies {
        void updateSecrets() throws IOException, InterruptedException;

        void updateAdminKey();
    }

    @Override
    public SecretHolder.Description describe(SecretKind kind) throws IOException {
        SecretState state = secrets.state(kind);
        return new SecretHolder.Description(
                nodeId,
                SecretState.fingerprint(state.current()),
                state.rotating(),
                state.current()
                        .equals(secrets.vault().unwrap(Secrets.readFile(folder)).get(kind.variable())));
    }

    @Override
    public void add(SecretKind kind, String from, String value) throws IOException, InterruptedException {
        new Invitations(folder).revokeAll();
        change(kind, state -> state.add(from, value));
    }

    @Override
    public void use(SecretKind kind, String from, String to) throws IOException, InterruptedException {
        change(kind, state -> state.use(from, to));
    }

    @Override
    public void finish(SecretKind kind, String to) throws IOException, InterruptedException {
        change(kind, state -> state.finish(to));
    }

    @Override
    public void refreshAdminKey() {
        copies.updateAdminKey();
    }

    private void change(SecretKind kind, UnaryOperator<SecretState> step) throws IOException, InterruptedException {
        secrets.change(folder, kind, step);
        copies.updateSecrets();
    }
}
