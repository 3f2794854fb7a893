package dev.anvil.gateway.operation.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.blob.BlobSink;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.model.BlobId;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ETag;
import dev.anvil.model.TenantId;
import dev.anvil.testkit.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class DataKeyTest {
    private final long seed = Seed.value();
    private final Random random = new Random(seed);
    private final byte[] installation = bytes(32);
    private final DataKeyFactory dataKeys = DataKeyFactory.of(installation);
    private final DataKey key = new DataKey(bytes(32));
    private final BlobId blob = BlobId.create(Instant.now());

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private byte[] encrypt(DataKey with, BlobId of, byte[] plain) throws IOException {
        return with.encryptingStream(of, new ByteArrayInputStream(plain)).readAllBytes();
    }

    /** Decrypts in pieces of random sizes, like those that drives return. */
    private byte[] decrypt(DataKey with, BlobId of, byte[] sealed, ByteRange range) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        DecryptingSink sink = with.decryptingSink(of, sealed.length, range, BlobSink.to(out));
        int at = (int) sink.encryptedRange().offset();
        int end = (int) sink.encryptedRange().end();
        while (at < end) {
            int piece = Math.min(end - at, 1 + random.nextInt(100_000));
            sink.write(ByteBuffer.wrap(sealed, at, piece));
            at += piece;
        }
        return out.toByteArray();
    }

    @Test
    void decryptsRangesByTheirChunks() throws IOException {
        for (int length : new int[] {1, 100, 65_535, 65_536, 65_537, 131_072, 300_001}) {
            byte[] plain = bytes(length);
            byte[] sealed = encrypt(key, blob, plain);
            assertThat(sealed).hasSize((int) EncryptedRanges.encryptedLength(length));
            assertThat(EncryptedRanges.plainLength(sealed.length)).isEqualTo(length);
            for (int i = 0; i < 50; i++) {
                int from = random.nextInt(length);
                int count = 1 + random.nextInt(length - from);
                ByteRange range = new ByteRange(from, count);
                assertThat(decrypt(key, blob, sealed, range))
                        .as("seed %s, %s of %s bytes", seed, range, length)
                        .isEqualTo(Arrays.copyOfRange(plain, from, from + count));
                assertThat(EncryptedRanges.encryptedRange(range, sealed.length).length())
                        .isLessThanOrEqualTo(
                                (count / EncryptedRanges.PLAIN_BYTES + 2L) * EncryptedRanges.ENCRYPTED_BYTES);
            }
        }
    }

    @Test
    void ciphertextContainsNoPlainBytes() throws IOException {
        byte[] sealed = encrypt(key, blob, new byte[200_000]);
        int zeros = 0;
        for (byte b : sealed) {
            zeros += b == 0 ? 1 : 0;
        }
        assertThat(zeros).as("seed %s", seed).isLessThan(2_000);
    }

    @Test
    void detectsModifiedSwappedAndTruncatedData() throws IOException {
        byte[] plain = bytes(200_000);
        byte[] sealed = encrypt(key, blob, plain);
        ByteRange all = ByteRange.whole(plain.length);

        byte[] changed = sealed.clone();
        changed[random.nextInt(sealed.length)] ^= 1;
        assertThatThrownBy(() -> decrypt(key, blob, changed, all)).isInstanceOf(DamagedContentException.class);

        byte[] swapped = sealed.clone();
        System.arraycopy(sealed, 0, swapped, EncryptedRanges.ENCRYPTED_BYTES, EncryptedRanges.ENCRYPTED_BYTES);
        System.arraycopy(sealed, EncryptedRanges.ENCRYPTED_BYTES, swapped, 0, EncryptedRanges.ENCRYPTED_BYTES);
        assertThatThrownBy(() -> decrypt(key, blob, swapped, all)).isInstanceOf(DamagedContentException.class);

        byte[] cut = Arrays.copyOf(sealed, 2 * EncryptedRanges.ENCRYPTED_BYTES);
        assertThatThrownBy(() -> decrypt(key, blob, cut, ByteRange.whole(2L * EncryptedRanges.PLAIN_BYTES)))
                .isInstanceOf(DamagedContentException.class);
    }

    @Test
    void keyIsBoundToItsBlob() throws IOException {
        byte[] sealed = encrypt(key, blob, bytes(10));
        ByteRange all = ByteRange.whole(10);
        assertThatThrownBy(() -> decrypt(key, BlobId.create(Instant.now()), sealed, all))
                .isInstanceOf(DamagedContentException.class);
        assertThatThrownBy(() -> decrypt(new DataKey(bytes(32)), blob, sealed, all))
                .isInstanceOf(DamagedContentException.class);
    }

    @Test
    void wrappedKeyRequiresTheKeyOfTheInstallation() throws IOException {
        NewDataKey newKey = dataKeys.create();
        Encryption.ServiceKey encryption = (Encryption.ServiceKey) newKey.encryption();
        byte[] sealed = encrypt(newKey.key(), blob, bytes(10));
        assertThat(decrypt(dataKeys.unwrap(encryption), blob, sealed, ByteRange.whole(10)))
                .hasSize(10);
        byte[] changed = bytes(32);
        assertThat(decrypt(
                        DataKeyFactory.of(changed, installation).unwrap(encryption), blob, sealed, ByteRange.whole(10)))
                .hasSize(10);
        assertThatThrownBy(() -> DataKeyFactory.of(changed).unwrap(encryption))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void namedKeyIsBoundToItsTenantAndContext() {
        KmsKeyReference named = new KmsKeyReference(TenantId.create(), "billing");
        EncryptionContext context = new EncryptionContext("{\"a\":\"b\"}");
        NewDataKey newKey = dataKeys.create(named, context, false);
        Encryption.NamedKey encryption = (Encryption.NamedKey) newKey.encryption();
        byte[] changed = bytes(32);
        assertThat(dataKeys.unwrap(encryption).bytes()).isEqualTo(newKey.key().bytes());
        assertThat(DataKeyFactory.of(changed, installation).unwrap(encryption).bytes())
                .isEqualTo(newKey.key().bytes());
        for (KmsKeyReference other : List.of(
                new KmsKeyReference(named.owner(), "payroll"), new KmsKeyReference(TenantId.create(), "billing"))) {
            assertThatThrownBy(() ->
                            dataKeys.unwrap(new Encryption.NamedKey(other, context, false, encryption.wrappedKey())))
                    .isInstanceOf(IllegalStateException.class);
        }
        assertThatThrownBy(() -> dataKeys.unwrap(
                        new Encryption.NamedKey(named, EncryptionContext.NONE, false, encryption.wrappedKey())))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> DataKeyFactory.of(changed).unwrap(encryption))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void verifiesTheCustomerKeyAndHidesTheMd5() {
        byte[] customerKey = bytes(32);
        NewDataKey newKey = dataKeys.create(customerKey);
        Encryption.CustomerKeyCheck encryption = (Encryption.CustomerKeyCheck) newKey.encryption();
        assertThat(dataKeys.matches(encryption, customerKey)).isTrue();
        assertThat(dataKeys.matches(encryption, bytes(32))).isFalse();
        ETag md5 = new ETag("900150983cd24fb0d6963f7d28e17f72");
        assertThat(newKey.etag(md5))
                .isNotEqualTo(md5)
                .isEqualTo(dataKeys.create(customerKey).etag(md5));
        assertThat(dataKeys.create().etag(md5)).isEqualTo(md5);
    }
}
