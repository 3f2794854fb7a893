package dev.anvil.gateway.operation.body;

import dev.anvil.model.Checksum;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.signature.PayloadSigningMode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The body of an HTTP request. Closing it releases its resources, even if it was not read completely. */
public final class HttpRequestBody implements RequestBody, AutoCloseable {
    /** The minimum size for computing digests in parallel. For smaller bodies it costs more than it saves. */
    private static final long MIN_PARALLEL_BYTES = 1 << 20;

    /** Opens the raw input, which tells a client with {@code Expect: 100-continue} to send it. */
    @FunctionalInterface
    public interface Source {
        InputStream open() throws IOException;

        default UploadPace pace() {
            return UploadPace.NONE;
        }
    }

    private final Source source;
    private final RequestHeaders headers;
    private final PayloadSigningMode signingMode;
    private final BodyBufferPool pool;
    private @Nullable DeclaredDigests declared;
    private @Nullable DigestVerifyingStream opened;
    private @Nullable FailureTrackingInputStream forwarded;

    public HttpRequestBody(Source source, RequestHeaders headers, PayloadSigningMode signingMode, BodyBufferPool pool) {
        this.source = source;
        this.headers = headers;
        this.signingMode = signingMode;
        this.pool = pool;
    }

    @Override
    public UploadPace pace() {
        return source.pace();
    }

    @Override
    public OptionalLong length() {
        return declaredDigests().length();
    }

    @Override
    public Optional<Checksum.Algorithm> declaredChecksum() {
        return Optional.ofNullable(declaredDigests().checksum()).map(DeclaredChecksum::algorithm);
    }

    @Override
    public BodyStream open(Set<Checksum.Algorithm> additional) {
        DeclaredDigests declared = declaredDigests();
        // With chunked transfer encoding, the end of the body is known without a declared length.
        if (declared.length().isEmpty() && !headers.contains("transfer-encoding")) {
            throw new S3ErrorException(S3ErrorCode.MISSING_CONTENT_LENGTH);
        }
        return open(declared, additional);
    }

    @Override
    public FailureTrackingInputStream openRaw() throws IOException {
        requireUnopened();
        forwarded = new FailureTrackingInputStream(source.open());
        return forwarded;
    }

    @Override
    public byte[] readFully(int limit) {
        return readDocument(limit, HttpRequestBody::readAll);
    }

    @Override
    public <T> T readDocument(int limit, Function<InputStream, T> parser) {
        return readDocument(declaredDigests(), limit, parser);
    }

    @Override
    public <T> T readDocumentWithoutChecksum(int limit, Function<InputStream, T> parser) {
        return readDocument(DeclaredDigests.withoutChecksum(headers, signingMode), limit, parser);
    }

    private <T> T readDocument(DeclaredDigests declared, int limit, Function<InputStream, T> parser) {
        if (declared.length().orElse(0) > limit) {
            throw DocumentStream.tooLong(limit);
        }
        if (declared.length().isEmpty() && !headers.contains("transfer-encoding")) {
            return parser.apply(InputStream.nullInputStream());
        }
        try (DocumentStream document = new DocumentStream(open(declared, Set.of()), limit)) {
            T parsed;
            try {
                parsed = parser.apply(document);
            } catch (S3ErrorException | ServiceFailure e) {
                document.skipToEnd();
                throw e;
            }
            document.skipToEnd();
            return parsed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] readAll(InputStream document) {
        try {
            return document.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the body was read to its end. */
    public boolean isRead() {
        return opened != null && opened.isAtEnd() || forwarded != null && forwarded.isAtEnd();
    }

    @Override
    public void close() {
        if (opened != null) {
            opened.close();
        }
    }

    private void requireUnopened() {
        if (opened != null || forwarded != null) {
            throw new IllegalStateException("the request body can be read only once");
        }
    }

    private DeclaredDigests declaredDigests() {
        DeclaredDigests parsed = declared == null ? DeclaredDigests.parse(headers, signingMode) : declared;
        declared = parsed;
        return parsed;
    }

    private BodyStream open(DeclaredDigests declared, Set<Checksum.Algorithm> additional) {
        requireUnopened();
        RequiredBodyDigests digests = new RequiredBodyDigests(declared, additional);
        List<Digest> all = digests.all();
        boolean large = declared.length().orElse(0) >= MIN_PARALLEL_BYTES && !pace().isUnderMemoryPressure();
        try {
            InputStream raw = source.open();
            DigestPipeline pipeline = large ? new ParallelDigests(pool, all) : DigestPipeline.inline(all);
            opened = new DigestVerifyingStream(raw, declared, digests, pipeline, pace());
            return opened;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
