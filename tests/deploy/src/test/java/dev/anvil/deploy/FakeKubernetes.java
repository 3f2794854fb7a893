package dev.anvil.deploy;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** A Kubernetes API with a few objects for the chart's look-ups. The build sets KUBECONFIG to its address. */
final class FakeKubernetes implements AutoCloseable {
    private static final Map<String, String> DISCOVERY = Map.of(
            "/apis/apps/v1",
            resources("apps/v1", Map.of("statefulsets", "StatefulSet", "deployments", "Deployment")),
            "/api/v1",
            resources("v1", Map.of("secrets", "Secret", "configmaps", "ConfigMap")));

    private final Map<String, String> objects = new ConcurrentHashMap<>(DISCOVERY);
    private final HttpServer server;

    private FakeKubernetes(HttpServer server) {
        this.server = server;
    }

    static FakeKubernetes start() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            FakeKubernetes cluster = new FakeKubernetes(server);
            server.createContext("/", exchange -> {
                String body = cluster.objects.get(exchange.getRequestURI().getPath());
                byte[] bytes = Objects.requireNonNullElse(
                                body,
                                "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"reason\":\"NotFound\",\"code\":404}")
                        .getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(body == null ? 404 : 200, bytes.length);
                exchange.getResponseBody().write(bytes);
                exchange.close();
            });
            server.start();
            Files.writeString(Path.of(System.getenv("KUBECONFIG")), """
                    apiVersion: v1
                    kind: Config
                    clusters: [{name: fake, cluster: {server: "http://127.0.0.1:%d"}}]
                    contexts: [{name: fake, context: {cluster: fake, user: nobody}}]
                    users: [{name: nobody, user: {}}]
                    current-context: fake
                    """.formatted(
                            server.getAddress().getPort()));
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void hasStatefulSet(String namespace, String name, int replicas) {
        has("StatefulSet", "statefulsets", namespace, name, replicas);
    }

    void hasDeployment(String namespace, String name, int replicas) {
        has("Deployment", "deployments", namespace, name, replicas);
    }

    private void has(String kind, String resource, String namespace, String name, int replicas) {
        String all = "/apis/apps/v1/namespaces/%s/%s".formatted(namespace, resource);
        String object = """
                {"kind":"%s","apiVersion":"apps/v1","metadata":{"name":"%s","namespace":"%s","labels":{
                 "app.kubernetes.io/instance":"anvil","app.kubernetes.io/component":"%s"}},"spec":{"replicas":%d}}
                """.formatted(kind, name, namespace, name.split("-")[1], replicas);
        objects.put(all + "/" + name, object);
        objects.merge(all, list(kind, object), (there, _) -> there.replace("]}", "," + object + "]}"));
    }

    private static String list(String kind, String first) {
        return "{\"kind\":\"%sList\",\"apiVersion\":\"apps/v1\",\"metadata\":{},\"items\":[%s]}".formatted(kind, first);
    }

    void hasSecret(String namespace, String name, String key, String base64) {
        objects.put("/api/v1/namespaces/%s/secrets/%s".formatted(namespace, name), """
                {"kind":"Secret","apiVersion":"v1","metadata":{"name":"%s","namespace":"%s"},"data":{"%s":"%s"}}
                """.formatted(
                        name, namespace, key, base64));
    }

    void has(String namespace, ConfigMap map) {
        objects.put(
                "/api/v1/namespaces/%s/configmaps/%s"
                        .formatted(namespace, map.getMetadata().getName()),
                Serialization.asJson(map));
    }

    void isEmpty() {
        objects.clear();
        objects.putAll(DISCOVERY);
    }

    private static String resources(String version, Map<String, String> kinds) {
        String resources = kinds.entrySet().stream()
                .map(kind ->
                        "{\"name\":\"%s\",\"singularName\":\"\",\"namespaced\":true,\"kind\":\"%s\",\"verbs\":[\"get\",\"list\"]}"
                                .formatted(kind.getKey(), kind.getValue()))
                .collect(Collectors.joining(","));
        return "{\"kind\":\"APIResourceList\",\"apiVersion\":\"v1\",\"groupVersion\":\"%s\",\"resources\":[%s]}"
                .formatted(version, resources);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
