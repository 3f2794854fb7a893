package dev.anvil.storage.rpc;

import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.StorageNodeApplication;
import dev.anvil.storage.v1.DescribeDrivesRequest;
import dev.anvil.storage.v1.DriveStatus;
import dev.anvil.storage.v1.ShardServiceGrpc;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

/** The complete service on a free port, with a channel to it. */
final class RunningNode implements AutoCloseable {
    private final ConfigurableApplicationContext context;
    private final ManagedChannel channel;

    private RunningNode(ConfigurableApplicationContext context) {
        this.context = context;
        this.channel = context.getBean(ServiceChannelFactory.class).open(new HostPort("127.0.0.1", port()));
    }

    static RunningNode start(Path root, int drives, String... more) {
        List<String> args = new ArrayList<>(List.of(
                "--spring.config.name=storage-node",
                "--ANVIL_STORAGE_BIND=127.0.0.1",
                "--ANVIL_STORAGE_PORT=0",
                "--ANVIL_STORAGE_MANAGEMENT_PORT=0",
                "--anvil.cluster-secret=a-secret-for-tests-only",
                "--anvil.cluster-tls=false",
                "--anvil.storage.drives-root=" + root,
                "--anvil.storage.drive-count=" + drives,
                "--anvil.storage.reserve=0B"));
        args.addAll(List.of(more));
        return new RunningNode(new SpringApplication(StorageNodeApplication.class).run(args.toArray(String[]::new)));
    }

    int port() {
        return context.getBean(GrpcServerLifecycle.class).getPort();
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    int managementPort() {
        return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    ManagedChannel channel() {
        return channel;
    }

    ShardServiceGrpc.ShardServiceBlockingStub blocking() {
        return ShardServiceGrpc.newBlockingStub(channel);
    }

    List<DriveStatus> drives() {
        return blocking()
                .describeDrives(DescribeDrivesRequest.getDefaultInstance())
                .getDrivesList();
    }

    String get(String path) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + managementPort() + path))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    /** Stops the service as a signal does. The channel stays open. */
    void stop() {
        context.close();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        context.close();
    }
}
