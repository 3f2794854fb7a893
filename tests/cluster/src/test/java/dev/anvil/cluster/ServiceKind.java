package dev.anvil.cluster;

import dev.anvil.testkit.Checkout;
import java.nio.file.Path;
import java.util.Map;

/** The services in the order of their start, with their individual settings. */
enum ServiceKind {
    MEMBERSHIP("membership-service") {
        @Override
        Map<String, String> settings(Ports ports, Path data) {
            return Map.of(
                    "ANVIL_MEMBERSHIP_PORT", Integer.toString(ports.grpc()),
                    "ANVIL_MEMBERSHIP_MANAGEMENT_PORT", Integer.toString(ports.management()),
                    "PUBLIC_GRPC_ADDR", ports.grpcAddress(),
                    "CLUSTER_LISTEN_ADDR", ports.clusterAddress(),
                    "ANVIL_MEMBERSHIP_DATA", data.toString());
        }
    },
    METADATA("metadata-service") {
        @Override
        Map<String, String> settings(Ports ports, Path data) {
            return Map.of(
                    "ANVIL_METADATA_PORT", Integer.toString(ports.grpc()),
                    "ANVIL_METADATA_MANAGEMENT_PORT", Integer.toString(ports.management()));
        }
    },
    STORAGE("storage-node-service") {
        @Override
        Map<String, String> settings(Ports ports, Path data) {
            return Map.of(
                    "ANVIL_STORAGE_PORT", Integer.toString(ports.grpc()),
                    "ANVIL_STORAGE_MANAGEMENT_PORT", Integer.toString(ports.management()),
                    "PUBLIC_GRPC_ADDR", ports.grpcAddress(),
                    "ANVIL_STORAGE_DRIVES_ROOT", data.toString());
        }
    },
    WORKER("gc-worker-service") {
        @Override
        Map<String, String> settings(Ports ports, Path data) {
            return Map.of("ANVIL_GC_WORKER_MANAGEMENT_PORT", Integer.toString(ports.management()));
        }
    },
    GATEWAY("gateway-service") {
        @Override
        Map<String, String> settings(Ports ports, Path data) {
            return Map.of(
                    "API_LISTEN_ADDR", ports.grpcAddress(),
                    "PUBLIC_API_ADDR", ports.grpcAddress(),
                    "ANVIL_GATEWAY_MANAGEMENT_PORT", Integer.toString(ports.management()),
                    "HTTP_BIND_ADDR", Ports.address(ports.s3()));
        }

        // This check also requires that there are drives for writing.
        @Override
        String readiness(Ports ports) {
            return "http://" + Ports.address(ports.s3()) + "/ready";
        }
    };

    private final String module;

    ServiceKind(String module) {
        this.module = module;
    }

    abstract Map<String, String> settings(Ports ports, Path data);

    String readiness(Ports ports) {
        return ports.managementUrl() + "/actuator/health/readiness";
    }

    Path jar() {
        return Checkout.root().resolve(module).resolve("target").resolve(module + ".jar");
    }

    /** A range of ports that is reserved for one process. */
    record Ports(int first) {
        static final int COUNT = 3;

        static String address(int port) {
            return "127.0.0.1:" + port;
        }

        int grpc() {
            return first;
        }

        int management() {
            return first + 1;
        }

        int s3() {
            return first + 2;
        }

        String grpcAddress() {
            return address(grpc());
        }

        String clusterAddress() {
            return "/ip4/127.0.0.1/udp/" + first + "/quic-v1";
        }

        String managementUrl() {
            return "http://" + address(management());
        }
    }
}
