package dev.anvil.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NamesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "abc",
                "my-bucket",
                "a.b.c",
                "0ab",
                "a123456789012345678901234567890123456789012345678901234567890bc"
            })
    void acceptsBucketNamesThatS3Accepts(String name) {
        assertThat(new BucketName(name).value()).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ab",
                "Abc",
                "a_b",
                "-ab",
                "ab-",
                "a..b",
                "a.-b",
                "192.168.1.1",
                "xn--abc",
                "abc-s3alias",
                "ä-bucket"
            })
    void refusesBucketNamesThatS3Refuses(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> new BucketName(name));
    }

    @Test
    void keyLengthIsMeasuredInUtf8Bytes() {
        assertThat(new ObjectKey("ü".repeat(512)).value()).hasSize(512);
        assertThatIllegalArgumentException().isThrownBy(() -> new ObjectKey("ü".repeat(513)));
        assertThatIllegalArgumentException().isThrownBy(() -> new ObjectKey(""));
    }

    @Test
    void shardIdContainsItsCreationTime() {
        Instant created = Instant.parse("2026-01-02T03:04:05.678Z");
        assertThat(ShardId.create(created).createdAt()).isEqualTo(created);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ShardId(UUID.fromString("7d444840-9dc0-11d1-b245-5ffdce74fad2")));
    }

    @Test
    void derivesShardIdsFromTheBlobId() {
        Instant created = Instant.parse("2026-01-02T03:04:05.678Z");
        BlobId blob = BlobId.create(created);
        assertThat(ShardId.of(blob, 4095).createdAt()).isEqualTo(created);
        assertThat(ShardId.of(blob, 0)).isNotEqualTo(ShardId.of(blob, 1));
        assertThat(ShardId.of(blob, 7).value().getLeastSignificantBits())
                .isEqualTo(blob.value().getLeastSignificantBits());
        assertThatIllegalArgumentException().isThrownBy(() -> ShardId.of(blob, 4096));
    }

    @Test
    void shardIdsSortByCreationTime() {
        Instant created = Instant.parse("2026-01-02T03:04:05.678Z");
        assertThat(ShardId.create(created)).isLessThan(ShardId.create(created.plusMillis(1)));
    }

    @Test
    void schemeForFewerDrivesToleratesAsManyLossesIfPossible() {
        RedundancyScheme usual = RedundancyScheme.forDrives(6);
        assertThat(usual.forAvailableDrives(6)).isEqualTo(usual);
        assertThat(usual.forAvailableDrives(5)).hasToString("2+2");
        assertThat(usual.forAvailableDrives(4)).hasToString("2+2");
        assertThat(usual.forAvailableDrives(3)).hasToString("3 copies");
        assertThat(usual.forAvailableDrives(2))
                .as("two copies tolerate one loss")
                .hasToString("2 copies");
        assertThat(usual.forAvailableDrives(1)).as("one copy tolerates no loss").isEqualTo(usual);
        RedundancyScheme wide = RedundancyScheme.forDrives(12);
        assertThat(wide.forAvailableDrives(11))
                .as("a quorum of the wide scheme is safer")
                .isEqualTo(wide);
        assertThat(wide.forAvailableDrives(10)).isEqualTo(wide);
        assertThat(wide.forAvailableDrives(9)).hasToString("4+2");
        assertThat(wide.forAvailableDrives(8)).hasToString("4+2");
        assertThat(usual.asCopies().forAvailableDrives(4)).isEqualTo(usual.asCopies());
    }

    @Test
    void schemeDependsOnTheNumberOfDrives() {
        assertThat(RedundancyScheme.forDrives(1)).hasToString("1 copy");
        assertThat(RedundancyScheme.forDrives(3)).hasToString("3 copies");
        assertThat(RedundancyScheme.forDrives(5)).hasToString("2+2");
        assertThat(RedundancyScheme.forDrives(6)).hasToString("4+2");
        assertThat(RedundancyScheme.forDrives(12)).hasToString("8+4");
    }

    @Test
    void writeQuorumIsOneMoreThanTheReadQuorum() {
        assertThat(new RedundancyScheme(4, 2).writeQuorum()).isEqualTo(5);
        assertThat(RedundancyScheme.copies(3).writeQuorum()).isEqualTo(2);
        assertThat(RedundancyScheme.copies(1).writeQuorum()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "d41d8cd98f00b204e9800998ecf8427e",
                "d41d8cd98f00b204e9800998ecf8427e-1",
                "d41d8cd98f00b204e9800998ecf8427e-10000"
            })
    void acceptsEntityTagsOfWholeAndMultipartObjects(String tag) {
        assertThat(ETag.isValid(tag)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "d41d8cd98f00b204e9800998ecf8427",
                "D41D8CD98F00B204E9800998ECF8427E",
                "d41d8cd98f00b204e9800998ecf8427e-",
                "d41d8cd98f00b204e9800998ecf8427e-0",
                "d41d8cd98f00b204e9800998ecf8427e-1x",
                "d41d8cd98f00b204e9800998ecf8427e-100000",
                "d41d8cd98f00b204e9800998ecf8427e1"
            })
    void refusesOtherEntityTags(String tag) {
        assertThat(ETag.isValid(tag)).isFalse();
    }

    @Test
    void nullVersionIsAValidVersionId() {
        assertThat(new VersionId("null")).isEqualTo(VersionId.NULL);
        assertThat(VersionId.create(Instant.now()).isNull()).isFalse();
    }

    @Test
    void recognizesDerivedShardIds() {
        Instant created = Instant.ofEpochMilli(1_700_000_000_123L);
        BlobId blob = BlobId.create(created);
        assertThat(ShardId.of(blob, 0).isOf(blob)).isTrue();
        assertThat(ShardId.of(blob, ShardId.MAX_DERIVED_IDS - 1).isOf(blob)).isTrue();
        assertThat(ShardId.create(created).isOf(blob)).isFalse();
    }
}
