package dev.anvil.libp2p.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.hostkey.HostKey;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MdnsMessageTest {
    private static final List<Multiaddr> ADDRESSES = List.of(Multiaddr.parse("/ip4/192.0.2.1/udp/7443/quic-v1")
            .withPeer(HostKey.generate().peerId()));
    private static final MdnsMessage IGNORED = new MdnsMessage(false, List.of());

    @Test
    void queryAndAnnouncementAreUnderstood() throws Exception {
        assertThat(parse(MdnsMessage.query())).isEqualTo(new MdnsMessage(true, List.of()));
        assertThat(parse(MdnsMessage.announcement("name", ADDRESSES))).isEqualTo(new MdnsMessage(false, ADDRESSES));
    }

    @Test
    void truncatedMessagesAreIgnored() throws Exception {
        byte[] message = MdnsMessage.announcement("name", ADDRESSES);
        for (int length = 0; length < message.length; length++) {
            assertThat(parse(Arrays.copyOf(message, length))).isEqualTo(IGNORED);
        }
    }

    @Test
    void nameThatPointsToItselfIsIgnored() {
        assertThat(parse(HexFormat.of().parseHex("000000000001000000000000" + "c00c000c0001")))
                .isEqualTo(IGNORED);
    }

    private static MdnsMessage parse(byte[] message) {
        return MdnsMessage.parse(Unpooled.wrappedBuffer(message));
    }
}
