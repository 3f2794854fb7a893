package dev.anvil.metadata.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
class DigestCipherIT {
    @AutoClose
    private final RegionalCatalogue catalogue = new RegionalCatalogue();

    @Test
    void noTableShowsTheDigestsOfAnObject() {
        BucketId bucket = catalogue.bucket(Versioning.ENABLED);
        ETag md5 = new ETag("d41d8cd98f00b204e9800998ecf8427e");
        Checksum sha256 =
                new Checksum(Checksum.Algorithm.SHA256, Hashes.digest("SHA-256").digest());
        Checksum crc = new Checksum(Checksum.Algorithm.CRC64NVME, Arrays.copyOf(sha256.bytes(), Long.BYTES));
        List<StoredChecksum> checksums = List.of(StoredChecksum.ofFullObject(crc), StoredChecksum.ofFullObject(sha256));
        for (WritePreconditions conditions : List.of(WritePreconditions.NONE, RegionalCatalogue.ifMatch(md5.value()))) {
            catalogue.commits.commit(new ObjectCommit(
                    bucket,
                    new ObjectKey("salaries"),
                    RegionalCatalogue.versionId(),
                    new UncommittedContent(1, md5, checksums, RegionalCatalogue.blob(1), sha256),
                    ObjectAttributes.NONE,
                    conditions,
                    null,
                    null));
        }

        assertThat(catalogue.get(bucket, "salaries").etag()).isEqualTo(md5);
        assertThat(catalogue.get(bucket, "salaries").checksums()).isEqualTo(checksums);
        assertThat(allRows())
                .contains("salaries")
                .doesNotContain(
                        md5.value(),
                        HexFormat.of().formatHex(crc.bytes()),
                        Base64.getEncoder().encodeToString(crc.bytes()).substring(0, 8));
    }

    @Test
    void theKeyOutlastsARotationAndTheFormerOneNoLongerOpensIt() {
        byte[] former = new byte[32];
        byte[] current = Hashes.digest("SHA-256").digest();
        String tag = "0".repeat(32) + "-7";
        String stored = key(former).openCipher().encryptTag(tag);

        key(current, former).reencrypt();

        assertThat(key(current).openCipher().decryptTag(stored)).isEqualTo(tag).isNotEqualTo(stored);
        assertThatThrownBy(key(former)::openCipher).isInstanceOf(UnreadableSecretException.class);
    }

    private DigestKey key(byte[] first, byte[]... others) {
        return new DigestKey(catalogue.jdbc, new SecretEncryptor(first, List.of(others)));
    }

    private String allRows() {
        return column("select tablename from pg_tables where schemaname = 'public'").stream()
                .flatMap(table -> column("select t::text from " + table + " t").stream())
                .collect(Collectors.joining("\n"));
    }

    private List<String> column(String query) {
        return catalogue.database.list((row, _) -> row.getString(1), query);
    }
}
