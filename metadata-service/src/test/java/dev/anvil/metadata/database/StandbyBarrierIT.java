package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A real primary whose synchronous standby is disconnected, and connected again. */
@RunsIn(Level.CI)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class StandbyBarrierIT {
    private static final String WAITING =
            " from pg_stat_activity where wait_event = 'SyncRep' and datname = 'regional'";
    private static final String OF_A_REQUEST = " and query not like '%standby_barrier%'";

    private KillablePostgres primary;
    private KillablePostgres standby;
    private String url;
    private RegionalCatalogue catalogue;
    private BucketId bucket;

    @BeforeAll
    void startServers(@TempDir Path folder) throws IOException {
        primary = new KillablePostgres(folder.resolve("primary"));
        standby = primary.startStandby(folder.resolve("standby"));
        url = primary.create("regional");
        execute(primary, "alter database regional set synchronous_commit = local");
        execute(primary, "alter database regional set client_min_messages = error");
        execute(standby, "alter system set wal_retrieve_retry_interval = '50ms'");
    }

    @AfterAll
    void stopServers() throws IOException {
        standby.close();
        primary.close();
    }

    @BeforeEach
    void openCatalogue() {
        catalogue = new RegionalCatalogue(RegionalCatalogue.RULES, new ServedDatabase(Schema.REGIONAL, 2, url));
        bucket = catalogue.bucket(Versioning.OFF);
        // Both connections of the pool are open before the standby leaves.
        catalogue.overlap(() -> {}, () -> catalogue.put(bucket, "earlier", 1));
    }

    @AfterEach
    void closeCatalogue() {
        connectStandby();
        catalogue.close();
    }

    @ParameterizedTest
    @CsvSource({"pg_cancel_backend, false", "pg_cancel_backend, true", "pg_terminate_backend, false"})
    void anInterruptedWaitIsAnUnknownOutcomeThatNoReadShows(String interruption, boolean inTransaction) {
        disconnectStandby();
        Supplier<?> update = () -> catalogue.database.value(
                Integer.class, "update object_version set size = 2 where bucket_id = ? returning 1", bucket.value());
        var change = startWaiting(inTransaction ? () -> catalogue.database.transaction(_ -> update.get()) : update);

        assertThat(count("select count(" + interruption + "(pid))" + WAITING + OF_A_REQUEST))
                .isOne();

        assertThatThrownBy(change::join).cause().matches(DatabaseOutageClassifier::caused);
        assertThat(readOnlyWithStandby("earlier")).isEqualTo(2);
    }

    @Test
    void aCommitThatACrashHasMadeVisibleIsNotReadBeforeItIsConfirmed() throws IOException {
        disconnectStandby();
        var put = startWaiting(() -> catalogue.put(bucket, "key", 3));
        primary.kill();
        assertThatThrownBy(put::join).cause().matches(DatabaseOutageClassifier::caused);
        catalogue.close();

        primary.start();
        // A service that starts now has seen no failure.
        catalogue = new RegionalCatalogue(RegionalCatalogue.RULES, new ServedDatabase(Schema.REGIONAL, 2, url));

        assertThat(readOnlyWithStandby("key")).isEqualTo(3);
    }

    @Test
    void aNewConnectionSkipsTheBarrierOnlyWhileAnEarlierOneIsOpen() throws SQLException {
        DataSource guarded = new StandbyBarrier()
                .guard(new DriverManagerDataSource("jdbc:postgresql://127.0.0.1:" + primary.port()
                        + "/regional?user=postgres&ApplicationName=guarded"));
        Supplier<Integer> connect = () ->
                JdbcClient.create(guarded).sql("select 1").query(Integer.class).single();
        try (Connection _ = guarded.getConnection()) {
            disconnectStandby();
            await("a second connection opens")
                    .until(CompletableFuture.supplyAsync(connect, Thread::startVirtualThread)::join, one -> one == 1);
        }
        await().until(() -> count("select count(*) from pg_stat_activity where application_name = 'guarded'") == 0);

        var third = CompletableFuture.supplyAsync(connect, Thread::startVirtualThread);
        await("the barrier waits").until(() -> count("select count(*)" + WAITING) > 0);
        assertThat(third).isNotDone();
        connectStandby();
        assertThat(third.join()).isOne();
    }

    /** The first attempt may have been interrupted in another process, of which this one knows nothing. */
    @Test
    void repeatedChangesOfObjectsWaitForTheStandby() {
        var put = RegionalCatalogue.commit(bucket, "key", 1);
        var copy = RegionalCatalogue.copy(bucket, "key", bucket, "copy");
        ObjectKey key = new ObjectKey("parts");
        var created =
                catalogue.uploads.create(new NewUpload(bucket, key, ObjectAttributes.NONE, null, false, null, null));
        var upload = new UploadRef(bucket, key, created.id());
        var etag = RegionalCatalogue.etag(1);
        var part = new PartCommit(upload, 1, new UncommittedContent(1, etag, List.of(), RegionalCatalogue.blob(1)));
        var completion = new UploadCompletion(
                upload,
                RegionalCatalogue.versionId(),
                List.of(new CompletedPart(1, etag, List.of())),
                WritePreconditions.NONE,
                List.of(),
                OptionalLong.empty(),
                null,
                null);
        List<Supplier<?>> changes = List.of(
                () -> catalogue.commits.commit(put),
                () -> catalogue.commits.copy(copy),
                () -> catalogue.uploads.commitPart(part),
                () -> catalogue.completions.complete(completion),
                () -> catalogue.delete(bucket, "earlier"));
        for (Supplier<?> change : changes) {
            var _ = change.get();
            disconnectStandby();
            var repetition = startWaiting(change);
            connectStandby();
            repetition.join();
        }
    }

    /** Returns the size of the object, which must not be readable until the standby is connected again. */
    private long readOnlyWithStandby(String key) {
        var read = CompletableFuture.supplyAsync(
                () -> await("the object is read")
                        .ignoreExceptionsMatching(DatabaseOutageClassifier::caused)
                        .until(() -> size(key), _ -> true),
                Thread::startVirtualThread);
        await("one barrier waits for the standby, and another one for the first")
                .until(() -> read.isDone() || count("select count(*) from pg_locks where not granted") > 0);
        assertThat(read).isNotDone();
        connectStandby();
        return read.join();
    }

    private long size(String key) {
        return catalogue.database.value(
                Long.class, "select size from object_version where bucket_id = ? and key = ?", bucket.value(), key);
    }

    private CompletableFuture<?> startWaiting(Supplier<?> change) {
        var result = CompletableFuture.supplyAsync(change, Thread::startVirtualThread);
        await("the change waits for the standby")
                .until(() -> result.isDone() || count("select count(*)" + WAITING + OF_A_REQUEST) > 0);
        assertThat(result).isNotDone();
        return result;
    }

    private void disconnectStandby() {
        connectStandbyTo("");
        await("the standby has left").until(() -> count("select count(*) from pg_stat_replication") == 0);
    }

    private void connectStandby() {
        connectStandbyTo("host=127.0.0.1 user=postgres port=" + primary.port());
        await("no commit waits").until(() -> count("select count(*)" + WAITING) == 0);
    }

    private void connectStandbyTo(String server) {
        execute(standby, "alter system set primary_conninfo = '" + server + "'");
        execute(standby, "do $$ begin perform pg_reload_conf(); end $$");
    }

    private long count(String sql) {
        return primary.jdbcClient("postgres").sql(sql).query(Long.class).single();
    }

    private static void execute(KillablePostgres server, String sql) {
        server.jdbcClient("postgres").sql(sql).update();
    }
}
