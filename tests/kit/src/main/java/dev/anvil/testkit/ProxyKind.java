package dev.anvil.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The proxies with files in {@code deploy/proxy}, and the changes that adapt these files to the ports of a test. */
public enum ProxyKind {
    NGINX("nginx") {
        @Override
        List<String> prepare(Path folder, int port, Gateways gateways) {
            edit(
                    "nginx/nginx.conf",
                    folder.resolve("nginx.conf"),
                    Map.of(
                            "listen 443",
                            "listen 127.0.0.1:" + port,
                            "tls/fullchain.pem",
                            folder.resolve(CERTIFICATE).toString(),
                            "tls/privkey.pem",
                            folder.resolve(KEY).toString()));
            edit("nginx/gateways.conf", folder.resolve("gateways.conf"), gateways.replacements());
            return List.of(path(), "-p", folder.toString(), "-c", "nginx.conf", "-g", "daemon off;");
        }
    },
    CADDY("caddy") {
        @Override
        List<String> prepare(Path folder, int port, Gateways gateways) {
            return caddy(
                    "caddy/Caddyfile",
                    folder,
                    port,
                    "ANVIL_S3_GATEWAYS=" + gateways.joined(gateways.s3(), ""),
                    "ANVIL_GRPC_GATEWAYS=" + gateways.joined(gateways.api(), "h2c://"));
        }
    },
    CADDY_ONE_PORT("caddy") {
        @Override
        List<String> prepare(Path folder, int port, Gateways gateways) {
            return caddy(
                    "caddy/one-port/Caddyfile",
                    folder,
                    port,
                    "ANVIL_GATEWAYS=" + gateways.joined(gateways.api(), "h2c://"));
        }
    },
    HAPROXY("haproxy") {
        @Override
        List<String> prepare(Path folder, int port, Gateways gateways) {
            Map<String, String> changes = new HashMap<>(gateways.replacements());
            changes.put("bind :443", "bind 127.0.0.1:" + port);
            changes.remove("gateway-1.internal:50051");
            changes.remove("gateway-2.internal:50051");
            changes.put(
                    "gateway-1.internal:50051 check check-proto h1 port 9000",
                    "127.0.0.1:" + gateways.api().getFirst() + " check check-proto h1 port "
                            + gateways.s3().getFirst());
            changes.put(
                    "gateway-2.internal:50051 check check-proto h1 port 9000",
                    "127.0.0.1:" + gateways.api().getLast() + " check check-proto h1 port "
                            + gateways.s3().getLast());
            changes.put("tls/anvil.pem", folder.resolve(CERTIFICATE).toString());
            edit("haproxy/haproxy.cfg", folder.resolve("haproxy.cfg"), changes);
            return List.of(path(), "-db", "-f", folder.resolve("haproxy.cfg").toString());
        }
    };

    /** The files in the folder of a proxy. HAProxy finds the key by this name. */
    static final String CERTIFICATE = "anvil.pem";

    static final String KEY = CERTIFICATE + ".key";

    private final String program;

    ProxyKind(String program) {
        this.program = program;
    }

    /** The ports of the first and the second gateway. */
    public record Gateways(List<Integer> s3, List<Integer> api) {
        public static Gateways of(Instance instance) {
            return new Gateways(
                    List.of(instance.s3Endpoint().getPort()),
                    List.of(instance.apiEndpoint().getPort()));
        }

        Map<String, String> replacements() {
            return Map.of(
                    "gateway-1.internal:9000", "127.0.0.1:" + s3.getFirst(),
                    "gateway-2.internal:9000", "127.0.0.1:" + s3.getLast(),
                    "gateway-1.internal:50051", "127.0.0.1:" + api.getFirst(),
                    "gateway-2.internal:50051", "127.0.0.1:" + api.getLast());
        }

        String joined(List<Integer> ports, String scheme) {
            return ports.stream().map(port -> scheme + "127.0.0.1:" + port).collect(Collectors.joining(" "));
        }
    }

    private static List<String> caddy(String template, Path folder, int port, String... variables) {
        edit(template, folder.resolve("Caddyfile"), Map.of());
        return Stream.of(
                        Stream.of(
                                "env",
                                "HOME=" + folder,
                                "XDG_DATA_HOME=" + folder,
                                "XDG_CONFIG_HOME=" + folder,
                                "ANVIL_NAME=localhost",
                                "ANVIL_PORT=" + port,
                                "ANVIL_TLS=" + folder.resolve(CERTIFICATE) + " " + folder.resolve(KEY)),
                        Stream.of(variables),
                        Stream.of(
                                "caddy",
                                "run",
                                "--adapter",
                                "caddyfile",
                                "--config",
                                folder.resolve("Caddyfile").toString()))
                .flatMap(words -> words)
                .toList();
    }

    /**
     * Returns whether the proxy changes the case of header names. SDKs return the names of metadata as received by
     * HTTP/1.1.
     */
    public boolean writesNamesItsOwnWay() {
        return program.equals("caddy");
    }

    /** Writes the files and returns the command that runs the proxy in the foreground. */
    abstract List<String> prepare(Path folder, int port, Gateways gateways);

    public boolean isInstalled() {
        return Tool.isInstalled(program) || Files.isExecutable(Path.of(path()));
    }

    /** Debian keeps servers in a folder that is not on the PATH of ordinary users. */
    String path() {
        return Tool.isInstalled(program) ? program : "/usr/sbin/" + program;
    }

    /** Fails if a text to replace is missing, so that the tested file is the one that operators copy. */
    private static void edit(String template, Path target, Map<String, String> changes) {
        try {
            String text =
                    Files.readString(Checkout.root().resolve("deploy/proxy").resolve(template));
            for (var change : changes.entrySet()) {
                if (!text.contains(change.getKey())) {
                    throw new AssertionError(template + " has no '" + change.getKey() + "'");
                }
                text = text.replace(change.getKey(), change.getValue());
            }
            Files.writeString(target, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
