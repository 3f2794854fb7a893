package dev.anvil.cluster;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.ProxyKind;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs each service in a separate process, with one PostgreSQL. By default, one storage node has all six drives. */
final class SeparateProcesses implements Suite {
    private static final String REGION = "local-1";
    private static final Keys ADMINISTRATOR = new Keys("ANVILADMIN0000000001", "fedcba9876543210".repeat(4));

    private final EmbeddedPostgres postgres;
    private final List<ServiceProcess> services;

    private SeparateProcesses(EmbeddedPostgres postgres, List<ServiceProcess> services) {
        this.postgres = postgres;
        this.services = services;
    }

    /** @param more each adds a replica of a service */
    static SeparateProcesses start(Path folder, Map<String, String> settings, ServiceKind... more) {
        return start(folder, settings, _ -> {}, more);
    }

    /** @param preparation gets the variables of the services while their databases are empty */
    static SeparateProcesses start(
            Path folder, Map<String, String> settings, Consumer<Map<String, String>> preparation, ServiceKind... more) {
        try {
            Files.createDirectories(folder);
            EmbeddedPostgres postgres = ClusterDatabases.start();
            SeparateProcesses suite = new SeparateProcesses(postgres, services(folder, List.of(more)));
            Map<String, String> environment = suite.environment();
            suite.services.forEach(service -> service.set(environment).set(settings));
            suite.start(preparation);
            return suite;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (SQLException e) {
            throw new IllegalStateException("the databases cannot be created", e);
        }
    }

    private static List<ServiceProcess> services(Path folder, List<ServiceKind> more) {
        int max = ServiceKind.values().length + more.size();
        int port = FreePorts.consecutive(max * ServiceKind.Ports.COUNT);
        List<ServiceProcess> services = new ArrayList<>();
        for (ServiceKind kind : ServiceKind.values()) {
            for (int number = 1; number <= 1 + Collections.frequency(more, kind); number++) {
                services.add(new ServiceProcess(kind, number, new ServiceKind.Ports(port), folder));
                port += ServiceKind.Ports.COUNT;
            }
        }
        return List.copyOf(services);
    }

    Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(
                ClusterDatabases.settings("127.0.0.1", postgres.getPort(), REGION, "all services have this secret"));
        environment.put("ANVIL_ADMIN_CLIENT_ID", ADMINISTRATOR.id());
        environment.put("ANVIL_ADMIN_CLIENT_SECRET", ADMINISTRATOR.secret());
        environment.put("ANVIL_ADMIN_API", "true");
        environment.put("ENABLE_MDNS", "false");
        environment.put("MEMBERSHIP_ADDRS", joined(ServiceKind.MEMBERSHIP, ServiceKind.Ports::grpcAddress));
        environment.put("BOOTSTRAP_ADDRS", joined(ServiceKind.MEMBERSHIP, ServiceKind.Ports::clusterAddress));
        environment.put("METADATA_ADDRS", joined(ServiceKind.METADATA, ServiceKind.Ports::grpcAddress));
        Stream.of("MEMBERSHIP", "METADATA", "STORAGE", "GC_WORKER", "GATEWAY_MANAGEMENT")
                .forEach(name -> environment.put("ANVIL_" + name + "_BIND", "127.0.0.1"));
        return environment;
    }

    private String joined(ServiceKind kind, Function<ServiceKind.Ports, String> address) {
        return all(kind).stream().map(ServiceProcess::ports).map(address).collect(Collectors.joining(","));
    }

    /**
     * The services could start in any order. They are started in groups, because a small machine is faster with a few
     * JVMs at a time.
     */
    private void start(Consumer<Map<String, String>> preparation) {
        try {
            preparation.accept(environment());
            for (List<ServiceKind> together : List.of(
                    List.of(ServiceKind.MEMBERSHIP, ServiceKind.METADATA),
                    List.of(ServiceKind.STORAGE, ServiceKind.WORKER, ServiceKind.GATEWAY))) {
                List<ServiceProcess> next =
                        together.stream().flatMap(kind -> all(kind).stream()).toList();
                next.forEach(ServiceProcess::launch);
                next.forEach(ServiceProcess::awaitReady);
            }
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    List<ServiceProcess> all() {
        return services;
    }

    /** Returns the replicas of one service. */
    List<ServiceProcess> all(ServiceKind kind) {
        return services.stream().filter(service -> service.kind() == kind).toList();
    }

    ProxyKind.Gateways gateways() {
        return new ProxyKind.Gateways(
                all(ServiceKind.GATEWAY).stream().map(each -> each.ports().s3()).toList(),
                all(ServiceKind.GATEWAY).stream()
                        .map(each -> each.ports().grpc())
                        .toList());
    }

    Meters meters(ServiceKind kind) {
        return new Meters(first(kind).managementUrl());
    }

    ServiceKind.Ports first(ServiceKind kind) {
        return all(kind).getFirst().ports();
    }

    EmbeddedPostgres postgres() {
        return postgres;
    }

    @Override
    public Map<String, String> env() {
        ServiceKind.Ports gateway = first(ServiceKind.GATEWAY);
        return Map.of(
                "ANVIL_ENDPOINT",
                "http://" + gateway.grpcAddress(),
                "ANVIL_S3_ENDPOINT",
                "http://" + ServiceKind.Ports.address(gateway.s3()),
                "ANVIL_MANAGEMENT",
                gateway.managementUrl(),
                "AWS_ACCESS_KEY_ID",
                ADMINISTRATOR.id(),
                "AWS_SECRET_ACCESS_KEY",
                ADMINISTRATOR.secret(),
                "AWS_DEFAULT_REGION",
                REGION);
    }

    @Override
    public Tool.Outcome anvil(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Checkout.anvil());
        command.addAll(List.of(arguments));
        return new Tool(Checkout.root(), env()).run(command);
    }

    /**
     * Stops the gateways first, and the services that others need last. If one does not stop, the others are stopped
     * nevertheless.
     */
    @Override
    public void close() {
        List<AssertionError> stayed = new ArrayList<>();
        for (ServiceProcess service : services.reversed()) {
            try {
                service.stop();
            } catch (AssertionError e) {
                stayed.add(e);
            }
        }
        try {
            postgres.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!stayed.isEmpty()) {
            throw stayed.getFirst();
        }
    }
}
