package dev.anvil.standalone.https;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.standalone.node.AcmeAccountKey;
import dev.anvil.standalone.setting.UpOptions;
import dev.anvil.standalone.setting.UpSettings;
import dev.anvil.testkit.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateFilesTest {
    private final Instant now = Instant.now();
    private final ServerCertificate first = ServerCertificate.selfSigned("s3.example.com", now);
    private final ServerCertificate second = ServerCertificate.selfSigned("new.example.com", now);
    private final ServerCertificate expired = ServerCertificate.selfSigned("s3.example.com", Instant.EPOCH);
    private final Path data;
    private final CertificateFiles files;
    private final ServedCertificate served;
    private final CertificateRenewer renewer;

    CertificateFilesTest(@TempDir Path folder) {
        data = folder.resolve("data");
        files = new CertificateFiles(folder.resolve("chain.pem"), folder.resolve("key.pem"));
        served = ServedCertificate.in(new DataFolder(data));
        renewer = new CertificateRenewer(files, served, new AcmeAccountKey(() -> ""), () -> now, Seed.random());
    }

    @Test
    void unusableFilesAreNamedAndDoNotReplaceTheCertificate() throws Exception {
        load(first.chainAsPem(), first.keyAsPem());
        ServerCertificate early = ServerCertificate.selfSigned("s3.example.com", now.plus(Duration.ofDays(1)));
        String chain = second.chainAsPem();
        String key = second.keyAsPem();

        assertRefused(chain, first.keyAsPem(), "chain.pem does not match the key in " + files.key());
        assertRefused(expired.chainAsPem(), expired.keyAsPem(), "chain.pem expired at 1971");
        assertRefused(early.chainAsPem(), early.keyAsPem(), "chain.pem is not valid before");
        assertRefused("", key, "chain.pem contains no certificate");
        assertRefused(chain, chain, "key.pem contains no unencrypted private key");
        assertRefused(chain + chain, key, "chain.pem has an invalid chain");
        assertRefused(chain, key.substring(0, 50), "key.pem is incomplete");
        for (int length = 1; length < chain.length() - 1; length += 37) {
            assertRefused(chain + chain.substring(0, length), key, "chain.pem is incomplete");
        }

        load(chain, key);
        assertThat(renewer.failure()).isEmpty();
        assertThat(served.from(files).orElseThrow().chain()).isEqualTo(second.chain());
        assertThat(Files.getPosixFilePermissions(served.file()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void expiredCertificatePreventsTheFirstStartButNoRestart() throws Exception {
        load(expired.chainAsPem(), expired.keyAsPem());
        assertThatThrownBy(this::settings)
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContainingAll("ANVIL_TLS_CERTIFICATE", "chain.pem expired at");
        assertThat(data).doesNotExist();

        load(first.chainAsPem(), first.keyAsPem());
        load(expired.chainAsPem(), expired.keyAsPem());
        assertThat(settings().publicUrl()).contains("https://s3.example.com:9000");
    }

    private UpSettings settings() {
        return UpSettings.read(
                new UpOptions(data, Map.of()),
                Map.of(
                        "ANVIL_TLS_CERTIFICATE",
                        files.certificate().toString(),
                        "ANVIL_TLS_KEY",
                        files.key().toString()));
    }

    private void assertRefused(String chain, String key, String message) throws Exception {
        load(chain, key);
        assertThat(renewer.failure().orElse("")).contains(message);
        assertThat(served.from(files).orElseThrow().chain()).isEqualTo(first.chain());
    }

    private void load(String chain, String key) throws Exception {
        Files.writeString(files.certificate(), chain);
        Files.writeString(files.key(), key);
        renewer.run();
    }
}
