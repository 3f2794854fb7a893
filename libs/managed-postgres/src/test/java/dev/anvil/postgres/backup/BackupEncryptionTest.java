package dev.anvil.postgres.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.CommandFailure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupEncryptionTest {
    private static final String OLD = "ab".repeat(32);
    private static final String NEW = "cd".repeat(32);
    private static final String NAME =
            BackupName.create(Instant.EPOCH, new UUID(1, 1)).value();
    private static final int PIECE = BackupEncryption.PIECE_BYTES;

    private final BackupEncryption encryption = new BackupEncryption(Map.of(BackupEncryption.KEY, OLD));

    @ParameterizedTest
    @ValueSource(ints = {0, 1, PIECE - 1, PIECE, PIECE + 1, 3 * PIECE})
    void returnsWhatWasEncrypted(int size) throws Exception {
        byte[] file = encrypt(size);
        assertThat(decrypt(encryption, NAME, file)).isEqualTo(content(size));
        assertThat(new String(file, StandardCharsets.ISO_8859_1)).doesNotContain("secrets");
    }

    @Test
    void refusesEveryChangedByteAndEveryTruncation() throws Exception {
        byte[] file = encrypt(20);
        for (int position = 0; position < file.length; position++) {
            byte[] changed = file.clone();
            changed[position] ^= (byte) 0x80;
            assertRefused(NAME, changed);
            assertRefused(NAME, Arrays.copyOf(file, position));
        }
    }

    @Test
    void refusesRepeatedPiecesAndAnotherName() throws Exception {
        byte[] file = encrypt(2 * PIECE);
        assertRefused(
                BackupName.create(Instant.EPOCH.plusSeconds(1), new UUID(1, 1)).value(), file);

        int storedPiece = file.length - encrypt(PIECE).length;
        int header = encrypt(0).length - (storedPiece - PIECE);
        System.arraycopy(file, header, file, header + storedPiece, storedPiece);
        assertRefused(NAME, file);
    }

    @Test
    void needsTheFormerKeyAfterARotation() throws Exception {
        byte[] file = encrypt(20);
        assertThatThrownBy(() -> decrypt(new BackupEncryption(Map.of(BackupEncryption.KEY, NEW)), NAME, file))
                .hasMessageContainingAll("another key", BackupEncryption.FORMER_KEYS);
        BackupEncryption rotated =
                new BackupEncryption(Map.of(BackupEncryption.KEY, NEW, BackupEncryption.FORMER_KEYS, OLD));
        assertThat(decrypt(rotated, NAME, file)).isEqualTo(content(20));
    }

    @Test
    void backupWithAnotherFormatIsRefusedWithAdvice() {
        assertThatThrownBy(() -> decrypt(encryption, NAME, "anvil-backup-1\n".getBytes(StandardCharsets.US_ASCII)))
                .hasMessageContainingAll("unreleased build", "rclone");
        assertThatThrownBy(() -> decrypt(encryption, NAME, "anvil-backup-999\n".getBytes(StandardCharsets.US_ASCII)))
                .hasMessageContainingAll("format 999", "or a newer one");
    }

    private void assertRefused(String name, byte[] file) {
        assertThatThrownBy(() -> decrypt(encryption, name, file)).isInstanceOf(CommandFailure.class);
    }

    private static byte[] content(int size) {
        return Arrays.copyOf("secrets".repeat(size).getBytes(StandardCharsets.US_ASCII), size);
    }

    private byte[] encrypt(int size) throws Exception {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        encryption.encrypt(NAME, file, out -> out.write(content(size)));
        return file.toByteArray();
    }

    private static byte[] decrypt(BackupEncryption encryption, String name, byte[] file) throws IOException {
        return encryption.decrypt(name, new ByteArrayInputStream(file)).readAllBytes();
    }
}
