package dev.anvil.standalone.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.metadata.database.Schema;
import dev.anvil.model.crypto.AesGcm;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.backup.Backups;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.standalone.setting.EnvironmentSecrets;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Backups with the files of a data folder, and a catalogue without services. */
@RunsIn(Level.CI)
class BackupVariablesIT {
    private static final String KEY = "ab".repeat(32);
    private static final Map<String, String> VARIABLES = Map.of(InstanceVariables.SECRET_ENCRYPTION_KEY, KEY);

    @TempDir
    private static Path folder;

    private static EmbeddedPostgres server;
    private static DatabaseUrls source;

    @BeforeAll
    static void start() throws Exception {
        server = EmbeddedPostgres.start(folder, "password", System.getenv(), _ -> {});
        source = server.urls();
        Schema.GLOBAL.migrate(PostgresSession.dataSource(source.global()));
        Schema.REGIONAL.migrate(PostgresSession.dataSource(source.regional()));
        execute(
                source.global(),
                "insert into key_check (key_id, ciphertext) values ('"
                        + AesGcm.idOf(HexFormat.of().parseHex(KEY)) + "', '')");
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @Test
    void restoreWarnsOfAnIncompleteBackupBeforeItIsConfirmed(@TempDir Path data) throws Exception {
        new EnvFile(VARIABLES).write(new DataFolder(data).secrets());
        new EnvFile(source.variables()).write(new DataFolder(data).databases());
        String name = "1970-01-01T000000Z-00000000-00000003";
        Files.createFile(data.resolve(name + ".anvil-backup"));
        assertThat(unconfirmedRestore(name, data)).contains("WARNING  It is not known");
        try (PostgresSession session = PostgresSession.open(source.regional())) {
            session.update(
                    "insert into backup (name, place, finished, tested) values (?, ?, now(), true)",
                    name,
                    data.toString());
            assertThat(unconfirmedRestore(name, data))
                    .startsWith("A restore undoes")
                    .doesNotContain("WARNING");

            execute(source.regional(), "update backup set losses = '{PURGE}', purged_blobs = 3, purged_bytes = 2048");
            assertThat(unconfirmedRestore(name, data)).contains("is incomplete", "up to 3 objects with 2.0 KiB");
            session.execute("delete from backup");
        }
    }

    private static String unconfirmedRestore(String name, Path data) {
        StringWriter out = new StringWriter();
        BackupCommands.Restore command = new BackupCommands.Restore();
        new CommandLine(command).setOut(new PrintWriter(out)).parseArgs(name, "--from", data.toString());
        assertThatThrownBy(() -> command.run(BackupVariables.read(new DataFolder(data), Map.of())))
                .hasMessageContaining("--yes");
        return out.toString();
    }

    /** The file would have rows that none of its keys decrypts, and would still supersede earlier backups. */
    @Test
    void backupFailsIfARotationOvertakesIt(@TempDir Path data, @TempDir Path backups) throws Exception {
        DataFolder node = new DataFolder(data);
        new EnvFile(VARIABLES).write(node.secrets());
        new EnvFile(source.variables()).write(node.databases());
        Secrets secrets = Secrets.loadOrCreate(node, new EnvironmentSecrets(Map.of()), new SecureRandom());
        BackupVariables before = BackupVariables.read(node, Map.of());
        String fresh = "cd".repeat(32);
        String from = SecretState.fingerprint(KEY);
        String to = SecretState.fingerprint(fresh);
        List<UnaryOperator<SecretState>> steps =
                List.of(state -> state.add(from, fresh), state -> state.use(from, to), state -> state.finish(to));
        for (UnaryOperator<SecretState> step : steps) {
            secrets.change(node, SecretKind.ENCRYPTION_KEY, step);
            assertThatThrownBy(() ->
                            new Backups(before).create(backups.toString(), new Backups.Options(1, false), _ -> {}))
                    .hasMessageContaining("was rotated");
            BackupVariables.read(node, VARIABLES).requireNoLaterKey();
        }
        assertThat(backups).isEmptyDirectory();
    }

    private static void execute(String url, String sql) throws SQLException {
        try (PostgresSession session = PostgresSession.open(url)) {
            session.execute(sql);
        }
    }
}
