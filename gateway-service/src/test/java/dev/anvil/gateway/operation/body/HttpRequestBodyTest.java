package dev.anvil.gateway.operation.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.Checksum;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.signature.PayloadSigningMode;
import dev.anvil.testkit.Seed;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpRequestBodyTest {
    private static final byte[] HELLO = "hello world".getBytes(StandardCharsets.UTF_8);
    private final BodyBufferPool pool = new BodyBufferPool(24 << 20);

    @Test
    void computesTheMd5() throws IOException {
        BodyStream body = plain(HELLO).open();
        assertThat(body.readAllBytes()).isEqualTo(HELLO);
        assertThat(body.digests().md5().value()).isEqualTo("5eb63bbbe01eeed093cb22bb8f5acdc3");
        assertThat(body.digests().length()).isEqualTo(11);
    }

    @Test
    void readsToTheEndBeforeReturningDigests() {
        assertThat(plain(HELLO).open().digests().md5().value()).isEqualTo("5eb63bbbe01eeed093cb22bb8f5acdc3");
    }

    @Test
    void opensTheSourceLazily() {
        AtomicBoolean requested = new AtomicBoolean();
        HttpRequestBody body = new HttpRequestBody(
                () -> {
                    requested.set(true);
                    return InputStream.nullInputStream();
                },
                headers("content-length", "0"),
                new PayloadSigningMode.Unsigned(),
                pool);
        assertThat(body.length()).hasValue(0);
        assertThat(requested).isFalse();
        body.open();
        assertThat(requested).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "CRC32, DUoRhQ==",
        "CRC32C, yZRlqg==",
        "CRC64NVME, jSnVw/bqjr4=",
        "SHA1, Kq5sNclPz7QV2+lfQIuc6R7oRu0=",
        "SHA256, uU0nuZNNPgilLlLX2n2r+sSE7+N6U4DukIj3rOLvzek=",
        "SHA512, MJ7MSJwS1utMxA9QyQLytNDtd+5RGnx6m808qG1M2G+YndNbxf9JlnDaNCVbRbDP2DDoH2Bdz33FVC6TrpzXbw==",
        "MD5, XrY7u+Ae7tCTyyK7j1rNww==",
        "XXHASH64, RatnNLIeaWg=",
        "XXHASH3, 1Eex6kDmmIs=",
        "XXHASH128, 340J6T+HSQCpm4d1zBW2xw=="
    })
    void checksTheChecksumInAHeader(Checksum.Algorithm algorithm, String value) throws IOException {
        String name = algorithm.headerName();
        HttpRequestBody good = plain(HELLO, name, value);
        assertThat(good.declaredChecksum()).contains(algorithm);
        assertThat(good.open().digests().checksum(algorithm))
                .hasValueSatisfying(checksum -> assertThat(Base64.getEncoder().encodeToString(checksum.bytes()))
                        .isEqualTo(value));
        assertRefusedAtTheEnd(
                plain("hello worlD".getBytes(StandardCharsets.UTF_8), name, value), S3ErrorCode.BAD_DIGEST);
        assertThatThrownBy(() -> plain(HELLO, name, "bad").open())
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        error -> assertThat(error.code()).isEqualTo(S3ErrorCode.BAD_DIGEST));
    }

    @Test
    void computesRequestedChecksums() {
        BodyDigests digests = plain(HELLO, "x-amz-sdk-checksum-algorithm", "crc32")
                .open(Set.of(Checksum.Algorithm.SHA1))
                .digests();
        assertThat(digests.checksums()).containsOnlyKeys(Checksum.Algorithm.CRC32, Checksum.Algorithm.SHA1);
    }

    @Test
    void refusesSeveralChecksums() {
        assertRefused(
                plain(HELLO, "x-amz-checksum-crc32", "DUoRhQ==", "x-amz-checksum-crc32c", "none"),
                S3ErrorCode.INVALID_REQUEST);
        assertRefused(
                plain(HELLO, "x-amz-checksum-crc32", "DUoRhQ==", "x-amz-trailer", "x-amz-checksum-crc32c"),
                S3ErrorCode.INVALID_REQUEST);
    }

    @Test
    void refusesUnknownChecksumAlgorithms() {
        assertRefused(plain(HELLO, "x-amz-checksum-sha3", "DUoRhQ=="), S3ErrorCode.INVALID_REQUEST);
        assertThat(plain(HELLO, "x-amz-checksum-type", "FULL_OBJECT")
                        .open()
                        .digests()
                        .length())
                .isEqualTo(11);
    }

    @Test
    void refusesAMismatchedChecksumAlgorithm() {
        assertRefused(
                plain(HELLO, "x-amz-sdk-checksum-algorithm", "SHA1", "x-amz-checksum-crc32", "DUoRhQ=="),
                S3ErrorCode.INVALID_REQUEST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "YWJj", "not base64", "XrY7u+Ae7tCTyyK7j1rNww"})
    void refusesAnInvalidContentMd5(String md5) {
        HttpRequestBody body = plain(HELLO, "content-md5", md5);
        if (md5.startsWith("XrY7")) {
            assertThat(body.open().digests().length()).isEqualTo(11);
        } else {
            assertRefused(body, S3ErrorCode.INVALID_DIGEST);
        }
    }

    @Test
    void verifiesTheContentMd5() {
        assertThat(plain(HELLO, "content-md5", "XrY7u+Ae7tCTyyK7j1rNww==")
                        .open()
                        .digests()
                        .length())
                .isEqualTo(11);
        assertRefusedAtTheEnd(plain(HELLO, "content-md5", "XrY7u+Ae7tCTyyK7j1rNwA=="), S3ErrorCode.BAD_DIGEST);
    }

    @Test
    void verifiesTheSignedHash() {
        String sha256 = "b94d27b9934d3e08a52e52d7da7dabfac484efe37a5380ee9088f7ace2efcde9";
        assertThat(body(HELLO, new PayloadSigningMode.WholeHash(sha256), "content-length", "11")
                        .open()
                        .digests()
                        .length())
                .isEqualTo(11);
        assertRefusedAtTheEnd(
                body(HELLO, new PayloadSigningMode.WholeHash("0".repeat(64)), "content-length", "11"),
                S3ErrorCode.X_AMZ_CONTENT_SHA256_MISMATCH);
    }

    @Test
    void refusesBodiesOfTheWrongLength() {
        assertRefusedAtTheEnd(
                body(HELLO, new PayloadSigningMode.Unsigned(), "content-length", "12"), S3ErrorCode.INCOMPLETE_BODY);
        assertRefusedAtTheEnd(
                body(HELLO, new PayloadSigningMode.Unsigned(), "content-length", "10"), S3ErrorCode.INCOMPLETE_BODY);
    }

    @Test
    void requiresALength() {
        assertRefused(body(HELLO, new PayloadSigningMode.Unsigned()), S3ErrorCode.MISSING_CONTENT_LENGTH);
        assertRefused(
                body(HELLO, new PayloadSigningMode.UnsignedChunks(), "content-length", "11"),
                S3ErrorCode.MISSING_CONTENT_LENGTH);
    }

    @Test
    void readsSmallBodiesUpToALimit() {
        assertThat(plain(HELLO).readFully(11)).isEqualTo(HELLO);
        assertThat(body(new byte[0], new PayloadSigningMode.Unsigned()).readFully(11))
                .isEmpty();
        assertThat(body(HELLO, new PayloadSigningMode.Unsigned(), "transfer-encoding", "chunked")
                        .readFully(11))
                .isEqualTo(HELLO);
        for (HttpRequestBody tooLong :
                List.of(plain(HELLO), body(HELLO, new PayloadSigningMode.Unsigned(), "transfer-encoding", "chunked"))) {
            assertThatThrownBy(() -> tooLong.readFully(10))
                    .isInstanceOfSatisfying(
                            S3ErrorException.class,
                            error -> assertThat(error.code()).isEqualTo(S3ErrorCode.MAX_MESSAGE_LENGTH_EXCEEDED));
        }
    }

    @Test
    void decodesUnsignedChunksWithATrailer() throws IOException {
        String sent = "5\r\nhello\r\n6\r\n world\r\n0\r\nx-amz-checksum-crc32c:yZRlqg==\r\n\r\n";
        BodyStream body =
                chunked(sent, "x-amz-trailer", "x-amz-checksum-crc32c").open();
        assertThat(body.readAllBytes()).isEqualTo(HELLO);
        assertThat(body.digests().checksums()).containsOnlyKeys(Checksum.Algorithm.CRC32C);
    }

    @Test
    void refusesAWrongOrMissingTrailer() {
        String sent = "b\r\nhello world\r\n0\r\n%s\r\n";
        for (String trailer : List.of("", "x-amz-checksum-crc32:DUoRhQ==\r\n", "nonsense\r\n")) {
            assertRefusedAtTheEnd(
                    chunked(sent.formatted(trailer), "x-amz-trailer", "x-amz-checksum-crc32c"),
                    S3ErrorCode.MALFORMED_TRAILER);
        }
        assertRefusedAtTheEnd(
                chunked(sent.formatted("x-amz-checksum-crc32c:AAAAAA==\r\n"), "x-amz-trailer", "x-amz-checksum-crc32c"),
                S3ErrorCode.BAD_DIGEST);
        // A trailing checksum that was not announced cannot be verified.
        assertRefusedAtTheEnd(
                chunked(sent.formatted("x-amz-checksum-crc32c:yZRlqg==\r\n")), S3ErrorCode.MALFORMED_TRAILER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "b",
                "b\r\nhello",
                "b\r\nhello world",
                "b\r\nhello world\r\n",
                "b\r\nhello worldx\r\n0\r\n\r\n",
                "g\r\nhello world\r\n0\r\n\r\n",
                "-b\r\nhello world\r\n0\r\n\r\n",
                "ffffffffffffffffff\r\nhello world\r\n0\r\n\r\n",
                "\r\nhello world\r\n0\r\n\r\n",
                "5\r\nhello\r\n0\r\n\r\n",
                "c\r\nhello world!\r\n0\r\n\r\n"
            })
    void refusesChunksThatAreNotWellFormed(String sent) {
        assertRefusedAtTheEnd(chunked(sent), S3ErrorCode.INCOMPLETE_BODY);
    }

    @Test
    void refusesAnEndlessLine() {
        assertRefusedAtTheEnd(chunked("0".repeat(100_000)), S3ErrorCode.INCOMPLETE_BODY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:x\r\n", "\r\n"})
    void refusesEndlessTrailers(String line) {
        assertRefusedAtTheEnd(chunked("b\r\nhello world\r\n0\r\n" + line.repeat(1_000)), S3ErrorCode.MALFORMED_TRAILER);
    }

    /** Random input is refused with an S3 error and never accepted as part of the body. */
    @Test
    void refusesInvalidEncodings() {
        long seed = Seed.value();
        Random random = new Random(seed);
        String good = "5\r\nhello\r\n6\r\n world\r\n0\r\nx-amz-checksum-crc32c:yZRlqg==\r\n\r\n";
        for (int round = 0; round < 3000; round++) {
            byte[] sent = good.getBytes(StandardCharsets.ISO_8859_1);
            for (int change = random.nextInt(1, 4); change > 0; change--) {
                sent[random.nextInt(sent.length)] = (byte) random.nextInt(256);
            }
            HttpRequestBody body = body(
                    sent,
                    new PayloadSigningMode.UnsignedChunks(),
                    "x-amz-decoded-content-length",
                    "11",
                    "x-amz-trailer",
                    "x-amz-checksum-crc32c");
            try {
                byte[] read = body.open().readAllBytes();
                assertThat(read).as("seed %d, round %d", seed, round).isEqualTo(HELLO);
            } catch (S3ErrorException refused) {
                assertThat(refused.code().status()).isEqualTo(400);
            } catch (IOException e) {
                throw new AssertionError("seed " + seed + ", round " + round, e);
            }
        }
    }

    /** Large bodies are hashed in parallel. The results do not depend on the sizes of the reads. */
    @Test
    void computesDigestsOfLargeBodiesInParallel() throws Exception {
        Random random = Seed.random();
        for (int round = 0; round < 10; round++) {
            byte[] bytes = new byte[(1 << 20) + random.nextInt(1 << 20)];
            random.nextBytes(bytes);
            String sha256 = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
            HttpRequestBody body = new HttpRequestBody(
                    () -> torn(bytes, random),
                    headers("content-length", String.valueOf(bytes.length)),
                    new PayloadSigningMode.WholeHash(sha256),
                    pool);
            try (BodyStream stream = body.open(Set.of(Checksum.Algorithm.values()))) {
                assertThat(stream.readAllBytes()).isEqualTo(bytes);
                BodyDigests digests = stream.digests();
                assertThat(digests.md5().value())
                        .isEqualTo(HexFormat.of()
                                .formatHex(MessageDigest.getInstance("MD5").digest(bytes)));
                for (Checksum.Algorithm algorithm : Checksum.Algorithm.values()) {
                    Digest alone = Digest.of(algorithm);
                    alone.update(bytes, 0, bytes.length);
                    assertThat(digests.checksum(algorithm)).contains(new Checksum(algorithm, alone.finish()));
                }
            }
        }
    }

    @Test
    void refusesALargeBodyWithAWrongHash() {
        byte[] bytes = new byte[3 << 20];
        assertRefusedAtTheEnd(
                body(
                        bytes,
                        new PayloadSigningMode.WholeHash("0".repeat(64)),
                        "content-length",
                        String.valueOf(bytes.length)),
                S3ErrorCode.X_AMZ_CONTENT_SHA256_MISMATCH);
    }

    @Test
    void largeBodyCanBeAbandoned() throws IOException {
        byte[] bytes = new byte[3 << 20];
        for (int round = 0; round < 100; round++) {
            HttpRequestBody body = plain(bytes);
            assertThat(body.open().readNBytes(2 << 20)).hasSize(2 << 20);
            body.close();
        }
    }

    private static void assertRefused(HttpRequestBody body, S3ErrorCode code) {
        assertThatThrownBy(body::open)
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        error -> assertThat(error.code()).isEqualTo(code));
    }

    private static void assertRefusedAtTheEnd(HttpRequestBody body, S3ErrorCode code) {
        BodyStream stream = body.open();
        assertThatThrownBy(stream::readAllBytes)
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        error -> assertThat(error.code()).isEqualTo(code));
        body.close();
    }

    private HttpRequestBody plain(byte[] bytes, String... more) {
        List<String> headers = new ArrayList<>(List.of("content-length", String.valueOf(bytes.length)));
        headers.addAll(List.of(more));
        return body(bytes, new PayloadSigningMode.Unsigned(), headers.toArray(String[]::new));
    }

    private HttpRequestBody chunked(String sent, String... more) {
        List<String> headers = new ArrayList<>(List.of("x-amz-decoded-content-length", "11"));
        headers.addAll(List.of(more));
        return body(
                sent.getBytes(StandardCharsets.ISO_8859_1),
                new PayloadSigningMode.UnsignedChunks(),
                headers.toArray(String[]::new));
    }

    private HttpRequestBody body(byte[] bytes, PayloadSigningMode signingMode, String... headers) {
        return new HttpRequestBody(() -> new ByteArrayInputStream(bytes), headers(headers), signingMode, pool);
    }

    private static RequestHeaders headers(String... fields) {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            headers.put(fields[i], List.of(fields[i + 1]));
        }
        return RequestHeaders.of(headers);
    }

    /** Returns a random number of bytes for each read, like a network connection. */
    private static InputStream torn(byte[] bytes, Random random) {
        return new FilterInputStream(new ByteArrayInputStream(bytes)) {
            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                return super.read(to, offset, Math.min(length, 1 + random.nextInt(40_000)));
            }
        };
    }
}
