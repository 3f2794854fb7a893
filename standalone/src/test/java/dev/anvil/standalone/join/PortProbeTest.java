package dev.anvil.standalone.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.standalone.join.PortProbe.UdpResult;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Linux has all addresses of 127.0.0.0/8, which stand for the addresses of one machine. */
@EnabledOnOs(OS.LINUX)
class PortProbeTest {
    private static final byte[] GREETING = {1, 2, 3};

    @Test
    void answerFromAnotherAddressIsDistinguishedFromABlockedPort() throws Exception {
        try (DatagramSocket asked = new DatagramSocket(new InetSocketAddress("127.0.0.2", 0));
                DatagramSocket other = new DatagramSocket(new InetSocketAddress("127.0.0.3", 0))) {
            assertThat(probe(asked, asked)).isEqualTo(new UdpResult.Answered());
            assertThat(probe(asked, other)).isEqualTo(new UdpResult.AnsweredFrom("127.0.0.3"));
        }
    }

    private static UdpResult probe(DatagramSocket asked, DatagramSocket answering) throws Exception {
        Future<Void> echo = echoOnce(asked, answering);
        UdpResult result = PortProbe.probeUdp("127.0.0.2", asked.getLocalPort(), GREETING);
        echo.get();
        return result;
    }

    private static Future<Void> echoOnce(DatagramSocket asked, DatagramSocket answering) throws IOException {
        asked.setSoTimeout(10_000);
        FutureTask<Void> echo = new FutureTask<>(() -> {
            DatagramPacket packet = new DatagramPacket(new byte[GREETING.length], GREETING.length);
            asked.receive(packet);
            answering.send(packet);
            return null;
        });
        Thread.ofVirtual().start(echo);
        return echo;
    }
}
