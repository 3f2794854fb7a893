package dev.anvil.standalone.rotation.rpc;

import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import java.io.IOException;

/** A node, as a rotation sees it. {@link SecretState} describes the steps. */
public interface SecretHolder {
    /**
     * Describes a secret by fingerprints.
     *
     * @param stored whether the current value is in {@code secrets.env}, and not only in a variable
     */
    record Description(String nodeId, String current, String rotating, boolean stored) {}

    Description describe(SecretKind kind) throws IOException;

    void add(SecretKind kind, String from, String value) throws IOException, InterruptedException;

    void use(SecretKind kind, String from, String to) throws IOException, InterruptedException;

    void finish(SecretKind kind, String to) throws IOException, InterruptedException;

    void refreshAdminKey();
}
