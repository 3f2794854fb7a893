package dev.anvil.standalone;

import dev.anvil.cli.object.FolderUpload;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.client.GatewayConnection;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.peer.InitialBucketCreator;
import dev.anvil.standalone.peer.InitialTenantCreator.InitialAccessKey;
import dev.anvil.standalone.setting.InitialBucket;
import dev.anvil.standalone.setting.SeedFolder;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Loads the folder of {@code --seed}, once for each data folder. It replaces no object, so an interrupted start can be
 * repeated. A failure ends the start, because tests would otherwise run against half of their data.
 */
final class StartSeed {
    private StartSeed() {}

    static void load(
            SeedFolder seed, UpSettings settings, Optional<InitialAccessKey> accessKey, Consumer<String> progress)
            throws IOException, InterruptedException {
        InitialAccessKey key = accessKey.orElseThrow(
                () -> new CommandFailure(
                        "the seed cannot be loaded, because the user admin was deleted: start without it, and run `anvil sync`"));
        HostPort gateway =
                new HostPort(settings.localHost(settings.api()), settings.api().port());
        new InitialBucketCreator(gateway, key).create(seed.buckets());
        try (GatewayConnection server =
                new GatewayConnection(gateway.host(), gateway.port(), false, key.id(), key.secret())) {
            for (InitialBucket bucket : seed.buckets()) {
                try {
                    progress.accept("bucket " + bucket.name() + ": "
                            + FolderUpload.addMissing(server, seed.path().resolve(bucket.name()), bucket.name()));
                } catch (IOException | RuntimeException e) {
                    throw new CommandFailure(
                            "the seed of the bucket " + bucket.name() + " is incomplete: "
                                    + ErrorMessageFormatter.of(e),
                            e);
                }
            }
        }
        DurableFile.write(settings.folder().seeded(), seed.path() + "\n");
    }
}
