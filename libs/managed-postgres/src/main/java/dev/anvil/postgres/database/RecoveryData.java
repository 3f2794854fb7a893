package dev.anvil.postgres.database;

import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.drive.ReplicatedPostgres;
import dev.anvil.postgres.drive.RestoreMarker;
import dev.anvil.postgres.member.CatalogueNodeStart.SinglePrimary;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.runtime.background.BackgroundTask;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Keeps on the drives what {@code anvil recover} needs. A node with the only catalogue keeps standbys there, and any
 * other node of a cluster only its {@link NodeRecords}. The two must never write at the same time. Thread-safe.
 */
final class RecoveryData implements AutoCloseable {
    private sealed interface Writer {
        record None() implements Writer {}

        record Standbys(ReplicatedPostgres server) implements Writer {}

        record Records() implements Writer {}

        /** One writer has stopped, and the other has not started yet. */
        record Changing(String activity) implements Writer {}
    }

    private final DatabaseOptions options;
    private final DatabaseSecrets secrets;
    private final Consumer<String> progress;
    private final BackgroundTask.Work recordNode;
    private final BackgroundTask nodeRecords;

    /** A server stops without the lock of this object, which another thread may hold while it waits for standbys. */
    private volatile Writer writer = new Writer.None();

    /** Guarded by this. */
    private boolean servicesRun;

    /** @param recordNode updates the {@link NodeRecords} */
    RecoveryData(
            DatabaseOptions options,
            DatabaseSecrets secrets,
            Consumer<String> progress,
            BackgroundTask.Work recordNode) {
        this.options = options;
        this.secrets = secrets;
        this.progress = progress;
        this.recordNode = recordNode;
        this.nodeRecords = new BackgroundTask("node-records", recordNode);
    }

    /** Starts the included server with its standbys, unless it runs. */
    synchronized ReplicatedPostgres startServer() throws IOException, InterruptedException {
        if (writer instanceof Writer.Standbys(ReplicatedPostgres running)) {
            return running;
        }
        ReplicatedPostgres server = ReplicatedPostgres.start(options, secrets, progress);
        writer = new Writer.Standbys(server);
        return server;
    }

    /** Runs during the start of the instance, or later if this node is the last member of the catalogue. */
    synchronized SinglePrimary startSingleMember(String address) throws IOException, InterruptedException {
        ReplicatedPostgres server = startServer();
        server.announce(address);
        if (servicesRun) {
            boolean _ = server.completeStart(progress);
        }
        return new SinglePrimary() {
            @Override
            public LocalServer address() {
                return server.primary();
            }

            @Override
            public void retire() throws IOException, InterruptedException {
                server.close();
                writer = new Writer.Changing("beginning to share the catalogue");
                ReplicatedPostgres.withdraw(options, secrets);
                startRecords();
            }
        };
    }

    private void startRecords() {
        nodeRecords.start();
        writer = new Writer.Records();
    }

    /** Lets the next server replace the records on the drives, which say that the catalogue is on other nodes. */
    synchronized void claimDrives() throws IOException {
        writer = new Writer.Changing("taking over the catalogue");
        nodeRecords.stop();
        RestoreMarker.writeForLastMember(options.folder());
    }

    /** Is called when the services run. Returns whether the drives have copies of the catalogue. */
    synchronized boolean completeStart(boolean sharesCatalogue) throws IOException, InterruptedException {
        servicesRun = true;
        return switch (writer) {
            case Writer.Standbys(ReplicatedPostgres server) -> server.completeStart(progress);
            case Writer.None _ -> {
                ReplicatedPostgres.withdraw(options, secrets);
                if (sharesCatalogue || options.settings().hasJoined()) {
                    startRecords();
                }
                yield false;
            }
            case Writer.Records _, Writer.Changing _ -> false;
        };
    }

    /** Returns when the drives have the present secrets. */
    synchronized void recordSecrets() throws IOException, InterruptedException {
        switch (writer) {
            case Writer.Standbys(ReplicatedPostgres server) -> server.awaitRecord();
            case Writer.Records _ -> {
                Duration _ = recordNode.run();
            }
            case Writer.Changing(String activity) ->
                throw new IOException("this node is " + activity + ", and cannot write its recovery data yet");
            case Writer.None _ -> {}
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        nodeRecords.stop();
        if (writer instanceof Writer.Standbys(ReplicatedPostgres server)) {
            server.close();
        }
        writer = new Writer.None();
    }
}
