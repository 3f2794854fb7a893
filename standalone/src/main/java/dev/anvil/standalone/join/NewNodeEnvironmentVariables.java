package dev.anvil.standalone.join;

import dev.anvil.cli.instance.InstanceVariableNames;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.setting.QuicMultiaddr;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The variables with which another machine becomes a node of this cluster. */
public final class NewNodeEnvironmentVariables {
    /** These are stored with the other secrets of a node. */
    static final Set<String> SECRETS = Set.of(
            InstanceVariableNames.JWT_SECRET,
            InstanceVariableNames.SECRET_ENCRYPTION_KEY,
            InstanceVariableNames.CLUSTER_SECRET);

    private NewNodeEnvironmentVariables() {}

    /** @param settings of a node that is in a network */
    public static Map<String, String> forNewNode(UpSettings settings, Secrets secrets) {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put(InstanceVariableNames.JWT_SECRET, secrets.jwt());
        variables.put(InstanceVariableNames.SECRET_ENCRYPTION_KEY, secrets.encryptionKey());
        variables.put(InstanceVariableNames.CLUSTER_SECRET, secrets.cluster());
        variables.put(InstanceVariableNames.NODE_REGION, settings.region().value());
        variables.put(
                "BOOTSTRAP_ADDRS",
                joined(Stream.concat(settings.cluster().announced().stream(), settings.cluster().bootstrap().stream())
                        .map(QuicMultiaddr::text)));
        // PostgreSQL accepts only local connections, so the new node uses the catalogue through this one.
        List<HostPort> metadata = settings.roles().runs(ServiceRole.METADATA)
                ? List.of(settings.nodeAddress().orElseThrow())
                : settings.roles().metadata();
        variables.put("METADATA_ADDRS", joined(metadata.stream().map(HostPort::toString)));
        variables.put(
                "ANVIL_ROLES",
                joined(Stream.of(ServiceRole.values())
                        .filter(role -> role != ServiceRole.METADATA)
                        .map(ServiceRole::toString)));
        return variables;
    }

    private static String joined(Stream<String> values) {
        return values.distinct().collect(Collectors.joining(","));
    }
}
