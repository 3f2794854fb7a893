package dev.anvil.gateway.operation.body;

import dev.anvil.model.Checksum;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.signature.PayloadSigningMode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Counts the bytes, computes their digests, and compares them with the declared values at the end. */
final class DigestVerifyingStream extends BodyStream {
    static final String TRAILER_SIGNATURE = "x-amz-trailer-signature";

    private final DeclaredDigests declared;
    private final RequiredBodyDigests digests;
    private final DigestPipeline pipeline;
    private final UploadPace pace;
    private final InputStream source;
    private final @Nullable AwsChunkedStream chunked;
    private long count;
    private boolean closed;
    private @Nullable BodyDigests result;

    DigestVerifyingStream(
            InputStream raw,
            DeclaredDigests declared,
            RequiredBodyDigests digests,
            DigestPipeline pipeline,
            UploadPace pace) {
        this.pace = pace;
        this.declared = declared;
        this.digests = digests;
        this.pipeline = pipeline;
        this.chunked = declared.isChunked()
                ? new AwsChunkedStream(
                        raw, declared.signingMode() instanceof PayloadSigningMode.SignedChunks, pipeline::endChunk)
                : null;
        this.source = chunked == null ? raw : chunked;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (result != null) {
            return -1;
        }
        if (closed) {
            throw new IOException("the request body was closed before its end");
        }
        int read = source.read(bytes, offset, length);
        if (read < 0) {
            result = finish();
            return -1;
        }
        count += read;
        if (declared.length().isPresent() && count > declared.length().getAsLong()) {
            throw incomplete();
        }
        pipeline.update(bytes, offset, read);
        return read;
    }

    @Override
    public BodyDigests digests() {
        try {
            // The declared values also cover bytes that the handler has not read.
            if (result == null) {
                transferTo(OutputStream.nullOutputStream());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Objects.requireNonNull(result);
    }

    @Override
    public UploadPace pace() {
        return pace;
    }

    @Override
    public void close() {
        closed = true;
        pipeline.close();
    }

    boolean isAtEnd() {
        return result != null;
    }

    private BodyDigests finish() throws IOException {
        if (declared.length().isPresent() && count != declared.length().getAsLong()) {
            throw incomplete();
        }
        pipeline.complete();
        if (chunked != null) {
            verifyTrailerSignature(chunked);
        }
        verifyWholeHash();
        verifyMd5();
        Map<Checksum.Algorithm, Checksum> checksums = digests.checksums();
        verifyChecksum(checksums);
        return BodyDigests.of(count, digests.md5(), checksums);
    }

    private void verifyTrailerSignature(AwsChunkedStream stream) {
        if (declared.signingMode() instanceof PayloadSigningMode.SignedChunks signed && signed.trailing()) {
            String signature = stream.trailers().get(TRAILER_SIGNATURE);
            if (signature == null) {
                throw new S3ErrorException(S3ErrorCode.MALFORMED_TRAILER);
            }
            signed.verifier().verifyTrailer(Hashes.digest("SHA-256").digest(stream.trailersAsSigned()), signature);
        }
    }

    private void verifyWholeHash() {
        if (declared.signingMode() instanceof PayloadSigningMode.WholeHash hash
                && !MessageDigest.isEqual(hash.bytes(), digests.sha256())) {
            throw new S3ErrorException(S3ErrorCode.X_AMZ_CONTENT_SHA256_MISMATCH)
                    .with("ClientComputedContentSHA256", HexFormat.of().formatHex(hash.bytes()))
                    .with("S3ComputedContentSHA256", HexFormat.of().formatHex(digests.sha256()));
        }
    }

    private void verifyMd5() {
        byte[] md5 = declared.md5();
        if (md5 != null && !MessageDigest.isEqual(md5, digests.md5())) {
            throw new S3ErrorException(S3ErrorCode.BAD_DIGEST)
                    .with("ExpectedDigest", HexFormat.of().formatHex(md5))
                    .with("CalculatedDigest", Base64.getEncoder().encodeToString(digests.md5()));
        }
    }

    private void verifyChecksum(Map<Checksum.Algorithm, Checksum> computed) {
        DeclaredChecksum declaredChecksum = declared.checksum();
        if (chunked != null
                && (declaredChecksum == null || !declaredChecksum.trailing())
                && DeclaredChecksum.isPresentIn(chunked.trailers())) {
            // The checksum was not announced in advance, so it was not computed.
            throw new S3ErrorException(S3ErrorCode.MALFORMED_TRAILER);
        }
        Checksum expected = declaredChecksum == null
                ? null
                : declaredChecksum.trailing() ? trailingValue(declaredChecksum) : declaredChecksum.value();
        if (expected != null && !expected.equals(computed.get(expected.algorithm()))) {
            throw new S3ErrorException(
                    S3ErrorCode.BAD_DIGEST,
                    "The " + expected.algorithm() + " you specified did not match the calculated checksum.");
        }
    }

    private Checksum trailingValue(DeclaredChecksum declaredChecksum) {
        String name = declaredChecksum.algorithm().headerName();
        String value = chunked == null ? null : chunked.trailers().get(name);
        if (value == null) {
            throw new S3ErrorException(S3ErrorCode.MALFORMED_TRAILER);
        }
        return DeclaredChecksum.parse(declaredChecksum.algorithm(), value);
    }

    private S3ErrorException incomplete() {
        return new S3ErrorException(S3ErrorCode.INCOMPLETE_BODY)
                .with("NumberBytesExpected", String.valueOf(declared.length().orElse(0)))
                .with("NumberBytesProvided", String.valueOf(count));
    }
}
