package dev.anvil.standalone.join;

import dev.anvil.model.CommandFailure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.CRC32;

/**
 * The argument of {@code anvil join}: the address of the inviting node and the code of the invitation.
 *
 * @param host the address of the inviting node
 * @param code random bytes, which cannot be guessed
 */
public record JoinToken(String host, int apiPort, int s3Port, int clusterPort, byte[] code) {
    static final int CODE_BYTES = 16;

    private static final String PREFIX = "anvil-";
    private static final int HEAD_BYTES = CODE_BYTES + 3 * Short.BYTES;
    private static final int CHECKSUM_BYTES = Integer.BYTES;

    public static JoinToken parse(String text) {
        byte[] bytes = decoded(text.strip());
        int length = bytes.length - CHECKSUM_BYTES;
        if (length <= HEAD_BYTES
                || checksum(bytes, length) != ByteBuffer.wrap(bytes).getInt(length)) {
            throw new CommandFailure("the token is incomplete: copy the whole line that `anvil admin nodes invite`"
                    + " printed on the other machine");
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes, 0, length);
        byte[] code = new byte[CODE_BYTES];
        buffer.get(code);
        int api = Short.toUnsignedInt(buffer.getShort());
        int s3 = Short.toUnsignedInt(buffer.getShort());
        int cluster = Short.toUnsignedInt(buffer.getShort());
        return new JoinToken(StandardCharsets.UTF_8.decode(buffer).toString(), api, s3, cluster, code);
    }

    private static byte[] decoded(String text) {
        try {
            return text.startsWith(PREFIX)
                    ? Base64.getUrlDecoder().decode(text.substring(PREFIX.length()))
                    : new byte[0];
        } catch (IllegalArgumentException _) {
            return new byte[0];
        }
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }

    public String command() {
        return "anvil join " + text();
    }

    public String text() {
        byte[] address = host.getBytes(StandardCharsets.UTF_8);
        int length = HEAD_BYTES + address.length;
        ByteBuffer buffer = ByteBuffer.allocate(length + CHECKSUM_BYTES)
                .put(code)
                .putShort((short) apiPort)
                .putShort((short) s3Port)
                .putShort((short) clusterPort)
                .put(address);
        buffer.putInt(checksum(buffer.array(), length));
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(buffer.array());
    }

    /** Does not contain the code. */
    @Override
    public String toString() {
        return "invitation of " + host;
    }
}
