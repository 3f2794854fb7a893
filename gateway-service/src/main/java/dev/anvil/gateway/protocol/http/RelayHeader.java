package dev.anvil.gateway.protocol.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;

/**
 * The first bytes of every connection from the shared port to Tomcat, as in HAProxy's PROXY protocol. They name the
 * client for as long as Tomcat reads from the connection, even if the client has left. They begin with a secret of this
 * process, because other programs of the machine can reach Tomcat's port too.
 *
 * @param serverPort the port of this gateway to which the client has connected
 */
public record RelayHeader(InetAddress client, int serverPort) {
    private static final int SECRET_BYTES = 16;
    private static final int ADDRESS_BYTES = 16;
    static final int BYTES = SECRET_BYTES + ADDRESS_BYTES + Character.BYTES;

    private static final byte[] SECRET = new byte[SECRET_BYTES];

    static {
        new SecureRandom().nextBytes(SECRET);
    }

    public byte[] encode() {
        byte[] address = client.getAddress();
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).put(SECRET);
        if (address.length < ADDRESS_BYTES) {
            // An IPv4-mapped address (RFC 4291, 2.5.5.2), which Java converts back.
            bytes.putLong(0).putInt(0xffff);
        }
        return bytes.put(address).putChar((char) serverPort).array();
    }

    static RelayHeader decode(byte[] bytes) throws IOException {
        if (!MessageDigest.isEqual(SECRET, Arrays.copyOf(bytes, SECRET_BYTES))) {
            throw new ProtocolException("the connection does not come from the shared port");
        }
        int port = SECRET_BYTES + ADDRESS_BYTES;
        return new RelayHeader(
                InetAddress.getByAddress(Arrays.copyOfRange(bytes, SECRET_BYTES, port)),
                ByteBuffer.wrap(bytes).getChar(port));
    }
}
