package dev.anvil.standalone;

import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.runtime.tls.ClusterCertificates;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.standalone.peer.InitialTenantCreator;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Creates the region, the first tenant and its administrator, as {@code up} does at its first start, for services that
 * run as separate processes.
 */
@Command(
        name = BootstrapCommand.NAME,
        mixinStandardHelpOptions = true,
        description =
                "Create the region, a tenant and the first administrator for services that run without `anvil up`, and print the keys.",
        footer = {
            "",
            "Reads METADATA_ADDRS, ANVIL_CLUSTER_SECRET and REGION, the variables of the services.",
            "Can be repeated: existing entries are kept, and the same keys are printed."
        })
final class BootstrapCommand implements Callable<Integer> {
    static final String NAME = "admin bootstrap";

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    private record Administrator(String clientId, String clientSecret, String region) {}

    @Override
    public Integer call() {
        Map<String, String> environment = System.getenv();
        List<HostPort> metadata =
                HostPort.parseList("METADATA_ADDRS", environment.getOrDefault("METADATA_ADDRS", "127.0.0.1:50061"));
        String secret = environment.getOrDefault(
                InstanceVariables.CLUSTER_SECRET, environment.getOrDefault("CLUSTER_SECRET", ""));
        boolean usesTls = !"false".equalsIgnoreCase(environment.get(KnownSetting.ANVIL_CLUSTER_TLS.name()));
        RegionName region = region(environment.getOrDefault("REGION", ""));
        ManagedChannel channel = new ServiceChannelFactory(
                        new ServiceCredential(ClusterSecret.of(secret), InstantSource.system()),
                        new InProcessServers(),
                        ClusterTls.of(environment)
                                .or(() -> usesTls
                                        ? Optional.of(ClusterCertificates.following(
                                                new LiveSecret(List.of(secret)), InstantSource.system()))
                                        : Optional.empty()))
                .open(metadata);
        try {
            InitialTenantCreator.InitialAccessKey key = new InitialTenantCreator(channel).run(region);
            output.show(
                    new Administrator(key.id(), key.secret(), region.value()),
                    () -> InstanceVariables.ACCESS_KEY_ID + "=" + key.id() + "\n"
                            + InstanceVariables.SECRET_ACCESS_KEY + "=" + key.secret() + "\n"
                            + InstanceVariables.REGION + "=" + region);
            return 0;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                throw e;
            }
            throw new CommandFailure(
                    "no metadata service is reachable at "
                            + metadata.stream().map(HostPort::toString).collect(Collectors.joining(", "))
                            + " (METADATA_ADDRS): start it, check that ANVIL_CLUSTER_SECRET and ANVIL_CLUSTER_TLS"
                            + " are the same as its own, and run this command again",
                    e);
        } finally {
            channel.shutdownNow();
        }
    }

    private static RegionName region(String name) {
        try {
            return new RegionName(name);
        } catch (IllegalArgumentException _) {
            throw new InvalidSettingException(
                    "REGION", "'" + name + "'", "give the name of the region that the services use");
        }
    }
}
