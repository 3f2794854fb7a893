package dev.anvil.gateway.admin;

import dev.anvil.catalogue.peer.StampCache;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.background.alert.AlertSender;
import dev.anvil.gateway.background.finding.FindingCollector;
import dev.anvil.gateway.background.redundancy.RedundancyReporter;
import dev.anvil.gateway.background.replication.TargetBucketPreparer;
import dev.anvil.gateway.peer.RegisteredMembership;
import dev.anvil.gateway.protocol.iam.AdministratorIamExecutor;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.membership.MembershipLink;
import io.grpc.Channel;
import java.time.InstantSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Creates the operations that need only one method of a large component. */
@Configuration(proxyBeanMethods = false)
class AdminConfiguration {
    @Bean
    RegisteredMembership registeredMembership(MembershipLink membership, ServiceChannelFactory channels) {
        return new RegisteredMembership(membership::connectedTo, channels::open);
    }

    @Bean
    StorageNodeClients storageNodeClients(ServiceChannelFactory channels) {
        return new StorageNodeClients(channels::open);
    }

    @Bean
    Verification verification(
            Channel metadata,
            StampCache stamps,
            MembershipLink membership,
            ServiceChannelFactory channels,
            InstantSource clock) {
        return new Verification(metadata, stamps, membership::current, channels::open, clock);
    }

    @Bean
    DrainAdministration drainAdministration(
            AdminBackendClients backends, LockedDataGuard lockedData, RedundancyReporter redundancy) {
        return new DrainAdministration(backends, lockedData, redundancy::report);
    }

    @Bean
    DriveAdministration driveAdministration(
            AdminBackendClients backends,
            StorageNodeClients storageNodes,
            LockedDataGuard lockedData,
            RedundancyReporter redundancy) {
        return new DriveAdministration(backends, storageNodes, lockedData, redundancy::report);
    }

    @Bean
    HealthAdministration healthAdministration(
            RedundancyReporter redundancy, FindingCollector findings, AlertSender alerts) {
        return new HealthAdministration(redundancy::report, findings::collect, alerts::test);
    }

    @Bean
    IamAdministration iamAdministration(AdminBackendClients backends, AdministratorIamExecutor iam) {
        return new IamAdministration(backends, iam::execute);
    }

    @Bean
    ReplicationAdministration replicationAdministration(
            AdminBackendClients backends, LocalAddressFilter addresses, TargetBucketPreparer targets) {
        return new ReplicationAdministration(backends, addresses, targets::prepare);
    }
}
