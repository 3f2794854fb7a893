package dev.anvil.standalone.join;

import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.crypto.AesGcm;
import dev.anvil.model.crypto.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * What the inviting node stores of the code of an invitation: a public id, and the key that encrypts the messages of
 * both machines. Both are derived from the code, and the code cannot be determined from them.
 *
 * @param id hexadecimal digits
 */
record InvitationKey(String id, byte[] key) {
    private static final int ID_BYTES = 16;

    /** The sender of a message, so that a message cannot be returned to its sender. */
    enum Sender {
        NEW_NODE,
        INVITING_NODE
    }

    static InvitationKey of(byte[] code) {
        return new InvitationKey(
                HexFormat.of().formatHex(Hashes.hmacSha256(code, "anvil-invitation-id-v1"), 0, ID_BYTES),
                Hashes.hmacSha256(code, "anvil-invitation-key-v1"));
    }

    byte[] encrypt(Sender sender, EnvFile message) {
        return AesGcm.encrypt(
                key,
                sender.name().getBytes(StandardCharsets.US_ASCII),
                message.render().getBytes(StandardCharsets.UTF_8),
                new SecureRandom());
    }

    /** Returns empty if the message was not encrypted with this key, or was changed. */
    Optional<EnvFile> decrypt(Sender sender, byte[] received) {
        return AesGcm.decrypt(key, sender.name().getBytes(StandardCharsets.US_ASCII), received)
                .map(text -> EnvFile.parse(new String(text, StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return "invitation " + id;
    }
}
