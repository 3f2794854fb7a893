package dev.anvil.standalone.setting;

import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The services that this node runs, and the addresses of those that it needs but does not run.
 *
 * @param metadata the addresses of the metadata service, if this node does not run it
 * @param membership the addresses of membership, if this node does not run it
 * @param catalogue the addresses of nodes that share the included PostgreSQL with this one
 */
public record ServiceRoles(
        Set<ServiceRole> running, List<HostPort> metadata, List<HostPort> membership, List<HostPort> catalogue) {
    public ServiceRoles {
        running = Set.copyOf(running);
        metadata = List.copyOf(metadata);
        membership = List.copyOf(membership);
        catalogue = List.copyOf(catalogue);
    }

    static ServiceRoles read(SettingSources sources) {
        Optional<SettingValue> setting = sources.get(KnownSetting.ANVIL_ROLES);
        Set<ServiceRole> running = setting.map(ServiceRole::parse).orElse(EnumSet.allOf(ServiceRole.class));
        boolean usesMetadata = running.contains(ServiceRole.GATEWAY) || running.contains(ServiceRole.WORKER);
        boolean usesMembership = usesMetadata || running.contains(ServiceRole.STORAGE);
        return new ServiceRoles(
                running,
                usesMetadata && !running.contains(ServiceRole.METADATA)
                        ? required(KnownSetting.METADATA_ADDRS, sources)
                        : List.of(),
                usesMembership && !running.contains(ServiceRole.MEMBERSHIP)
                        ? required(KnownSetting.MEMBERSHIP_ADDRS, sources)
                        : List.of(),
                addresses(KnownSetting.ANVIL_CATALOGUE_ADDRS, sources));
    }

    private static List<HostPort> addresses(KnownSetting setting, SettingSources sources) {
        return HostPort.parseList(setting.name(), sources.text(setting, ""));
    }

    private static List<HostPort> required(KnownSetting setting, SettingSources sources) {
        List<HostPort> addresses = addresses(setting, sources);
        if (addresses.isEmpty()) {
            throw new InvalidSettingException(
                    setting.name(),
                    "not set",
                    "give the address of that service as HOST:PORT, or add its role to --roles");
        }
        return addresses;
    }

    /**
     * Returns the service that answers on the management port for all: the gateway or, without one, the service that
     * starts first and stops last.
     */
    public ServiceRole managementService() {
        return Stream.of(
                        ServiceRole.GATEWAY,
                        ServiceRole.MEMBERSHIP,
                        ServiceRole.METADATA,
                        ServiceRole.STORAGE,
                        ServiceRole.WORKER)
                .filter(running::contains)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a node needs at least one service"));
    }

    public boolean runs(ServiceRole role) {
        return running.contains(role);
    }
}
