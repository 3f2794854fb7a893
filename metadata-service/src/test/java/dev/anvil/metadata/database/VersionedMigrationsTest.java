package dev.anvil.metadata.database;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Flyway refuses to start with a database if a migration that it has applied was edited. */
class VersionedMigrationsTest {
    private static final Map<String, String> SHA_256 = Map.ofEntries(
            entry("global/V1__tables.sql", "d16066ce2fd63a4fefb47f81908d0eb2713a9a2b103fb27e19983bbdf702af4c"),
            entry("global/V2__tasks.sql", "b6dee360aaf2fa5dd4293f6121302ddb321b5f91981d32519a7e0fb21507d391"),
            entry("global/V3__repair_tasks.sql", "6831281d87d14442ba71046a6acded7e9bd78301f8d108b8e78e36ca3d5db83e"),
            entry("global/V4__replication.sql", "ed8207c493230e25a95ed11abb5ae161d8687b54c78d4a855a8d2542bc80ea8d"),
            entry(
                    "global/V5__access_key_limits.sql",
                    "ace0a542489a0294e114944930acc4813c7ee1d4e00dfbcf3c7376b89a8a5132"),
            entry("global/V6__settings.sql", "144fe8dbe16481a4a79ee829f1a244aa60a279677e499379aae624fe478d1c37"),
            entry("global/V7__deleted_buckets.sql", "b84e009955b9ff0fc47543c25a7c6643bc31be0902acdf3edf3c4b1e88a882da"),
            entry("global/V8__rebalance_tasks.sql", "5b853e2ebb238b41899a1419590c43d95ab89a98b3b19c0ffbe28c0efff971ce"),
            entry("global/V9__short_forms.sql", "9d9f59761e161ae5d5f24ddf8cf6f5fd521035d68c084fabbd512ca0209037d5"),
            entry(
                    "global/V10__instance_profiles.sql",
                    "5ce168541987772838ea2d3b37c936714f53afc55df902d77b1bb980263d3e68"),
            entry("global/V11__accounting.sql", "d2170cd834780f4c685c52a2fbe21cdf9b346cdbdf632f0ee06055811915bb91"),
            entry("regional/V19__accounting.sql", "a3abd38b8a27fa2177b7c23dbe93d1ae9a70cbefe9c23028867a378dce36491c"),
            entry("regional/V21__census.sql", "ae113b8144c39848b6d36ea9f8feb4516a0b039361419d0826f8bd4dce45ed65"),
            entry("regional/V27__records.sql", "a0a920663b46e34cde2c1386151d1a5e607210bf2cf679d21ee8a63f2ef47be4"),
            entry("regional/V28__authors.sql", "961ba6fa6503c3c388566bf03cf805c7de2996e787319dbcfb31ceb519a98a5a"),
            entry(
                    "regional/V30__subscriptions.sql",
                    "04d558435885d6062da8bb812c04cf6bf1346babb051d91d91f7833f33776d19"),
            entry("regional/V1__tables.sql", "b58eaef4669d7bb6c0a1c8895d75be66d094cc9b6650979442fb1ee48d77bda6"),
            entry("regional/V2__replication.sql", "abea57b39ec2c67a1d1fa3572dee47d1ce914737c079a808a7f9c4bd02900ed8"),
            entry("regional/V29__feeds.sql", "e4a12ebdc6a37078d98384d64569ac66a6ec38831ef57806d74d7c571fd78e5a"),
            entry("regional/V3__events.sql", "3eab345d4ac25217ce7ac2e26edac89d75a01826f30de8b871e7d5de019c9797"),
            entry(
                    "regional/V4__failing_replications.sql",
                    "f591c05952a5ebba39a3fc8b029ca98bf44789464223964274c7cb8951e653ae"),
            entry("regional/V5__replicas.sql", "3cef8bf17738e7f4028fbeef37b1d26d6e37e4ebc1427b8d67ab787b27f7d546"),
            entry(
                    "regional/V6__restored_versions.sql",
                    "09b49483b1f22f1a038ed2235901088a4b276b39ba2a327b2d97b02877b02c50"),
            entry("regional/V7__history.sql", "b9d9e5ebd57a4734ff7d67dce58cf022502bb42d1da0c0c4260d3bf2de089213"),
            entry("regional/V20__backups.sql", "f69d549f76b27ec5489dcf4db89134e94fd1dcf87b1ec43e44cae40463eb53cd"),
            entry("regional/V15__moved_shards.sql", "1f6c9935f1df28f799a68e8ae97d2f1c5cf24879570c9c27eb5b5d6dc34ec61b"),
            entry(
                    "regional/V16__restrictions_of_changes.sql",
                    "81e5b6f20af3462f46046a33b3da5c153ac79b1a9de5f1233ebc677396eee4f9"),
            entry(
                    "regional/V17__clock_readings.sql",
                    "67c214f63c307170bf4be96144fc1c99f87e64a65f4350e4adac0a923e0ff1bb"),
            entry(
                    "regional/V18__digests_of_blobs.sql",
                    "74642e4095a0579930a7183bcdbee9fbf99c8c94702d17dc1d4ea07102b0ee28"),
            entry(
                    "regional/V22__purges_in_backups.sql",
                    "cdf050995fe137978e8acd37ccb9611ddc01c49a37d2adee4eea1a521d5b1b51"),
            entry("regional/V25__alerts.sql", "0492e3e1a80d1d52333fafdf23102fb448c9fb270c3d0d7a15dfc2861ca5aa52"),
            entry("regional/V23__audit_rounds.sql", "283881585a88d2043ad234285695fb7a2620afb25642b22f836251155b4fbbe4"),
            entry(
                    "regional/V26__phases_of_changes.sql",
                    "8bb4fcf36736889af451eb1fb04225a6715333dcad0e25ae2daa82d5ad8eefa6"),
            entry("regional/V8__rebalancing.sql", "0b87b535e8ebb4ad8130b6ba437d4acec1391ec5125bb8f9d450084cea614261"),
            entry(
                    "regional/V9__quotas_of_changes.sql",
                    "d265b40a440243db685eb0e1df9ebba0a5fa4c4071201336c31e3642361f0e80"),
            entry(
                    "regional/V11__cancelled_changes.sql",
                    "64e430cd1f0d72b0d4890f2426bc31b0322bbca811da04c574c308b7e64a9599"),
            entry(
                    "regional/V10__recent_requests.sql",
                    "77ce46f1a6409604d9fd68641d54610b28de86413e4b4d023124f03fac16f862"),
            entry(
                    "regional/V13__conditions_of_uploads.sql",
                    "8221049339834fc2a356d5d3c454cc7bbff3ec24e9d17cb32052bd528923f4f7"),
            entry(
                    "global/V12__replication_targets.sql",
                    "016d157448665ca1234b3a511d07981ba2f91141552481f50cddde1baa734092"),
            entry(
                    "regional/V24__several_replications.sql",
                    "660236aa82c22b82683a5ba330a33b4df8a570fc5efd2d4f8fb1d16c7600cbdf"),
            entry(
                    "regional/V14__waiting_replications.sql",
                    "6a39bbb77b1a43956e42ad88a825c659467eb7ce7d6830a3bf178bae93743596"),
            entry("regional/V12__old_shards.sql", "58e493005cd3cb000e087e6cb3379a5a165caede6d3ded873faac13d3c0ccd5b"));

    @Test
    void noMigrationWasEdited() throws IOException {
        Path folder = Path.of("src/main/resources/db");
        try (Stream<Path> files = Files.walk(folder)) {
            Map<String, String> found = files.filter(
                            file -> file.getFileName().toString().startsWith("V"))
                    .collect(Collectors.toMap(
                            file -> folder.relativize(file).toString(), VersionedMigrationsTest::sha256));
            assertThat(found)
                    .as("add a new file for each change, and its hash here")
                    .isEqualTo(SHA_256);
        }
    }

    private static String sha256(Path file) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
