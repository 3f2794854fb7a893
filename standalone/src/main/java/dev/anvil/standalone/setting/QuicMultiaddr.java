package dev.anvil.standalone.setting;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.net.InetAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A libp2p multiaddress of a QUIC socket: {@code /ip4/127.0.0.1/udp/7443/quic-v1}, optionally with {@code /p2p/PEER}.
 */
public record QuicMultiaddr(String text, String host, int port) {
    private static final Pattern FORMAT = Pattern.compile(
            "/(?:ip4|ip6|dns|dns4|dns6)/([^/]+)/udp/([0-9]{1,5})/quic-v1(?:/p2p/[1-9A-HJ-NP-Za-km-z]+)?");
    private static final int MAX_PORT = 65_535;

    public static QuicMultiaddr parse(String name, String text) {
        Matcher matcher = FORMAT.matcher(text.strip());
        if (matcher.matches() && Integer.parseInt(matcher.group(2)) <= MAX_PORT) {
            return new QuicMultiaddr(text.strip(), matcher.group(1), Integer.parseInt(matcher.group(2)));
        }
        throw new InvalidSettingException(
                name,
                "'" + text + "'",
                "give a multiaddress of a QUIC socket, for example /ip4/127.0.0.1/udp/7443/quic-v1");
    }

    static QuicMultiaddr of(String kind, String host, int port) {
        return new QuicMultiaddr("/" + kind + "/" + host + "/udp/" + port + "/quic-v1", host, port);
    }

    QuicMultiaddr withPort(int newPort) {
        return new QuicMultiaddr(text.replaceFirst("/udp/[0-9]+/", "/udp/" + newPort + "/"), host, newPort);
    }

    public boolean isLoopback() {
        try {
            return InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException _) {
            // The host is a name.
            return false;
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
