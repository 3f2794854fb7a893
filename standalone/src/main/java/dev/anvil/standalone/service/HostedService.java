package dev.anvil.standalone.service;

import dev.anvil.gateway.GatewayApplication;
import dev.anvil.gc.GcWorkerApplication;
import dev.anvil.membership.MembershipApplication;
import dev.anvil.metadata.MetadataApplication;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.storage.StorageNodeApplication;
import java.util.List;
import java.util.Map;

/** The services that can run in the process of a node. */
public enum HostedService {
    MEMBERSHIP("membership", ServiceRole.MEMBERSHIP, MembershipApplication.class),
    METADATA("metadata", ServiceRole.METADATA, MetadataApplication.class),
    STORAGE("storage-node", ServiceRole.STORAGE, StorageNodeApplication.class),
    GC_WORKER("gc-worker", ServiceRole.WORKER, GcWorkerApplication.class),
    GATEWAY("gateway", ServiceRole.GATEWAY, GatewayApplication.class);

    private final String label;
    private final ServiceRole role;
    private final Class<?> application;

    HostedService(String label, ServiceRole role, Class<?> application) {
        this.label = label;
        this.role = role;
        this.application = application;
    }

    /** The name in the output, in the metrics, and of the service's YAML file. */
    String label() {
        return label;
    }

    ServiceRole role() {
        return role;
    }

    public Class<?> application() {
        return application;
    }

    /** Returns the properties of the service, with examples for the values that only a start provides. */
    Map<String, String> withExamples(ServiceProperties properties) {
        List<HostPort> address = List.of(new HostPort(ServiceProperties.LOOPBACK, 1));
        RequiredServiceAddresses addresses = new RequiredServiceAddresses(address, address, "");
        return switch (this) {
            case MEMBERSHIP -> properties.membership();
            case METADATA ->
                properties.metadata(
                        new DatabaseUrls("postgres://anvil@localhost/global", "postgres://anvil@localhost/regional"));
            case STORAGE -> properties.storage(addresses);
            case GC_WORKER -> properties.worker(addresses);
            case GATEWAY -> properties.gateway(addresses);
        };
    }
}
