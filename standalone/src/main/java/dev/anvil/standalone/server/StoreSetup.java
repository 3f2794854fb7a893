package dev.anvil.standalone.server;

import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.database.InstanceDatabases;
import dev.anvil.runtime.log.StartupWaitLog;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.peer.InitialBucketCreator;
import dev.anvil.standalone.peer.InitialTenantCreator;
import dev.anvil.standalone.peer.InitialTenantCreator.InitialAccessKey;
import dev.anvil.standalone.service.RunningServices;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes the running services a store that clients can use, with a tenant, an access key, buckets and drives. */
record StoreSetup(UpSettings settings, InstanceLaunch launch, RunningServices services, StartupProgress progress) {
    private static final Set<Status.Code> UNREACHABLE = Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);

    /** @param hasCopies whether the drives have copies of the catalogue */
    record Result(Optional<InitialAccessKey> accessKey, boolean hasCopies) {}

    Result run(InstanceDatabases databases) throws IOException, InterruptedException {
        if (settings.roles().runs(ServiceRole.STORAGE)) {
            new DriveFolders(settings.folder(), settings.drives().folders()).markAsUsed();
        }
        boolean hasCopies = databases.completeStart();
        Optional<InitialAccessKey> accessKey = createTenant();
        if (settings.roles().runs(ServiceRole.GATEWAY)) {
            HostPort gateway = new HostPort(
                    settings.localHost(settings.api()), settings.api().port());
            accessKey.ifPresent(key -> new InitialBucketCreator(gateway, key).create(settings.buckets()));
        }
        databases.awaitMembers(services::view);
        ReadinessWaiter.await(settings, services, progress);
        launch.beforeReady().run(settings, accessKey, progress::print);
        services.firstStartCompleted();
        return new Result(accessKey, hasCopies);
    }

    private Optional<InitialAccessKey> createTenant() throws InterruptedException {
        if (services.metadata().isEmpty()) {
            return Optional.empty();
        }
        ManagedChannel channel = services.openMetadataChannel();
        try {
            List<HostPort> remote = settings.roles().metadata();
            List<HostPort> shown = remote.isEmpty() ? services.metadata() : remote;
            return createTenant(new InitialTenantCreator(channel), shown);
        } finally {
            channel.shutdownNow();
        }
    }

    /** The metadata service may run on another node that has not started yet. */
    private Optional<InitialAccessKey> createTenant(InitialTenantCreator creator, List<HostPort> metadata)
            throws InterruptedException {
        StartupWaitLog wait = new StartupWaitLog("the metadata service at " + metadata, InstantSource.system());
        try {
            return wait.await(
                    () -> creator.runUnlessDeleted(settings.region()),
                    failure -> failure instanceof StatusRuntimeException e
                            && UNREACHABLE.contains(e.getStatus().getCode()),
                    FailureMessage::of);
        } catch (StatusRuntimeException e) {
            if (Thread.interrupted()) {
                throw (InterruptedException) new InterruptedException().initCause(e);
            }
            throw e;
        }
    }
}
