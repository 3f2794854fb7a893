package dev.anvil.storage.drive;

import dev.anvil.runtime.membership.AdvertisedAddressResolver;
import dev.anvil.runtime.membership.AnnouncementSource;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.engine.disk.RunBuffers;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Opens the drives before any server starts, and closes them after all servers have stopped. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(StorageSettings.class)
class DriveConfiguration {

    @Bean
    MissingMountDetector mountTables() {
        return MissingMountDetector.OF_THIS_MACHINE;
    }

    /** For direct I/O, for shards that are being read, and for sockets. */
    @Bean
    MemoryAccount driveBuffers(MemoryBudget memory) {
        return memory.openShare("drive-buffers", MemoryArea.DIRECT, 24);
    }

    @Bean
    RunBuffers runBuffers(MemoryBudget memory) {
        MemoryAccount account = memory.openShare("write-runs", MemoryArea.DIRECT, 36);
        RunBuffers buffers = new RunBuffers(account.maxBytes());
        account.countOutside(buffers::usedBytes);
        account.whenIdle(buffers::dropUnused);
        return buffers;
    }

    @Bean
    LocalDrives localDrives(DriveOpener opener) {
        return opener.openAll();
    }

    @Bean
    RolloutGate rolloutGateHealthIndicator(
            StorageSettings settings,
            LocalDrives drives,
            Environment environment,
            ObjectProvider<MembershipLink> link) {
        RolloutGate.Mode mode;
        if (settings.dataFolder().isPresent()) {
            mode = settings.publicAddress().isBlank() ? RolloutGate.Mode.ALONE : RolloutGate.Mode.WITH_GATEWAY;
        } else {
            boolean hasPeers = !environment
                    .getProperty("anvil.membership-link.addresses", "")
                    .isBlank();
            mode = hasPeers ? RolloutGate.Mode.STORAGE_ONLY : RolloutGate.Mode.ALONE;
        }
        // The link is looked up late, because its announcements need the gate.
        return new RolloutGate(drives.node(), mode, () -> link.getObject().current());
    }

    /** The service also works without membership, for clients that know its address. */
    @Bean
    @ConditionalOnExpression("!'${anvil.membership-link.addresses:}'.isBlank()")
    AnnouncementSource storageNodeAnnouncementSource(
            StorageSettings settings, Environment environment, LocalDrives drives, RolloutGate gate) {
        String boundHost = environment.getProperty("spring.grpc.server.address", "");
        AdvertisedAddressResolver.requireReachableFrom(
                AdvertisedAddressResolver.of(settings.publicAddress(), boundHost, 0)
                        .host(),
                HostPort.parseRequiredList(
                                "MEMBERSHIP_ADDRS",
                                "membership",
                                environment.getProperty("anvil.membership-link.addresses", ""))
                        .stream()
                        .map(HostPort::host)
                        .toList(),
                "set ANVIL_STORAGE_BIND and PUBLIC_GRPC_ADDR to addresses of this machine, or unset them");
        return new StorageNodeAnnouncementSource(settings, boundHost, drives, gate::isOpen);
    }
}
