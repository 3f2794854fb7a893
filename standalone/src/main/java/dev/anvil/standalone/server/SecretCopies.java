package dev.anvil.standalone.server;

import dev.anvil.postgres.database.InstanceDatabases;
import dev.anvil.standalone.lifecycle.InstancePart;
import dev.anvil.standalone.peer.InitialTenantCreator;
import dev.anvil.standalone.peer.InitialTenantCreator.InitialAccessKey;
import dev.anvil.standalone.rotation.AdminKeyWatcher;
import dev.anvil.standalone.rotation.NodeSecrets;
import dev.anvil.standalone.service.RunningServices;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.util.Optional;

/** Passes a rotated secret on to the files, the console and the recovery data on the drives. */
record SecretCopies(
        ReadyFiles readyFiles,
        NodeConsole console,
        InstancePart<InstanceDatabases> databases,
        RunningServices services,
        AdminKeyWatcher adminKeyWatcher)
        implements NodeSecrets.Copies {
    @Override
    public void updateSecrets() throws IOException, InterruptedException {
        readyFiles.update();
        console.followSecrets();
        databases.await().recordSecrets();
    }

    @Override
    public synchronized void updateAdminKey() {
        if (services.metadata().isEmpty()) {
            return;
        }
        ManagedChannel channel = services.openMetadataChannel();
        try {
            Optional<InitialAccessKey> key = new InitialTenantCreator(channel).findAccessKey();
            adminKeyWatcher.watch(key.map(InitialAccessKey::id).orElse(""));
            readyFiles.setAccessKey(key);
        } finally {
            channel.shutdownNow();
        }
    }
}
