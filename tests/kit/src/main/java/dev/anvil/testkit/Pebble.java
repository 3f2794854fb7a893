package dev.anvil.testkit;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Let's Encrypt's certificate authority for tests, with a name server that gives all names one address.
 *
 * @param serverCertificate the certificate of the authority's own server
 * @param root the certificate by which clients verify what the authority issues
 */
public record Pebble(ChildProcess authority, ChildProcess names, URI directory, Path serverCertificate, Path root)
        implements AutoCloseable {
    /**
     * @param prefix the command that runs a program at the address
     * @param challenges where the authority requests the answers to its challenges
     */
    public static Pebble start(Path folder, List<String> prefix, String address, InetSocketAddress challenges)
            throws IOException {
        Tool tool = new Tool(
                folder, Map.of("PEBBLE_VA_NOSLEEP", "1", "PEBBLE_WFE_NONCEREJECT", "0", "PEBBLE_AUTHZREUSE", "0"));
        String api = address + ":" + FreePorts.one();
        String management = address + ":" + FreePorts.one();
        String dns = address + ":" + FreePorts.one();
        tool.run(command(
                        List.of(),
                        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble"
                                + " -keyout pebble.key -out pebble.crt -addext subjectAltName=IP:" + address))
                .succeeded();
        Files.writeString(folder.resolve("pebble.json"), """
                {"pebble": {"listenAddress": "%s", "managementListenAddress": "%s",
                            "certificate": "pebble.crt", "privateKey": "pebble.key", "httpPort": %d}}
                """.formatted(api, management, challenges.getPort()));
        Pebble pebble = new Pebble(
                tool.start(command(prefix, "pebble -config pebble.json -dnsserver " + dns)),
                tool.start(command(
                        prefix,
                        "pebble-challtestsrv -http01= -https01= -tlsalpn01= -defaultIPv6= -dns01 " + dns
                                + " -management " + address + ":" + FreePorts.one() + " -defaultIPv4 "
                                + challenges.getHostString())),
                URI.create("https://" + api + "/dir"),
                folder.resolve("pebble.crt"),
                folder.resolve("root.crt"));
        List<String> download = command(
                prefix,
                "curl -fs --fail-early --noproxy * --cacert pebble.crt -o root.crt https://" + management + "/roots/0 "
                        + pebble.directory());
        try {
            pebble.authority().await("it answers", () -> tool.run(download).status() == 0);
            pebble.names()
                    .await(
                            "it listens",
                            () -> tool.run(command(prefix, "ss -uln")).output().contains(dns));
            return pebble;
        } catch (RuntimeException | AssertionError e) {
            pebble.close();
            throw e;
        }
    }

    private static List<String> command(List<String> prefix, String words) {
        return Stream.concat(prefix.stream(), Stream.of(words.split(" "))).toList();
    }

    @Override
    public void close() {
        authority.kill();
        names.kill();
    }
}
