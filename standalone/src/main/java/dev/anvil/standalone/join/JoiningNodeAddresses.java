package dev.anvil.standalone.join;

import dev.anvil.datafolder.EnvFile;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.join.PortProbe.UdpResult;
import dev.anvil.standalone.setting.UpSettings;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The addresses of a machine that wants to join, and the greeting by which its ports are recognized.
 *
 * @param name the name of the node
 * @param host the address at which other machines reach it
 */
record JoiningNodeAddresses(String name, String host, int apiPort, int s3Port, int clusterPort, byte[] greeting) {
    private static final String NAME = "NAME";
    private static final String HOST = "HOST";
    private static final String API = "API_PORT";
    private static final String S3 = "S3_PORT";
    private static final String CLUSTER = "CLUSTER_PORT";
    private static final String GREETING = "GREETING";

    static JoiningNodeAddresses of(UpSettings settings, byte[] greeting) {
        return new JoiningNodeAddresses(
                settings.nodeName(),
                settings.network().orElseThrow().host(),
                settings.api().port(),
                settings.s3().port(),
                settings.cluster().listen().port(),
                greeting);
    }

    static JoiningNodeAddresses of(EnvFile message) {
        return new JoiningNodeAddresses(
                message.get(NAME).orElse(""),
                message.get(HOST).orElseThrow(),
                Integer.parseInt(message.get(API).orElseThrow()),
                Integer.parseInt(message.get(S3).orElseThrow()),
                Integer.parseInt(message.get(CLUSTER).orElseThrow()),
                HexFormat.of().parseHex(message.get(GREETING).orElseThrow()));
    }

    EnvFile toMessage() {
        return new EnvFile(Map.of(
                NAME,
                name,
                HOST,
                host,
                API,
                String.valueOf(apiPort),
                S3,
                String.valueOf(s3Port),
                CLUSTER,
                String.valueOf(clusterPort),
                GREETING,
                HexFormat.of().formatHex(greeting)));
    }

    /** Returns the ports that this machine does not reach. */
    List<String> unreachable() {
        List<String> ports = new ArrayList<>();
        for (int port : new int[] {apiPort, s3Port}) {
            if (!PortProbe.acceptsTcp(host, port, greeting)) {
                ports.add(port + "/tcp");
            }
        }
        switch (PortProbe.probeUdp(host, clusterPort, greeting)) {
            case UdpResult.Answered _ -> {}
            case UdpResult.NoAnswer _ -> ports.add(clusterPort + "/udp");
            case UdpResult.AnsweredFrom(String other) ->
                ports.add(clusterPort + "/udp (which is open, but answers from the address " + other + ")");
        }
        return ports;
    }

    @Override
    public String toString() {
        String address = new HostPort(host, apiPort).toString();
        return name.isEmpty() ? address : name + " (" + address + ")";
    }
}
