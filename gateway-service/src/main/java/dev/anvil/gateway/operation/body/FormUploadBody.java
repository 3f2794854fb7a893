package dev.anvil.gateway.operation.body;

import dev.anvil.model.Checksum;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.signature.PayloadSigningMode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The file of a form upload as a body. Only its maximum length is known in advance. Closing it ends the computation of
 * digests, even if the file was not read completely.
 */
public final class FormUploadBody implements RequestBody, AutoCloseable {
    private final InputStream file;
    private final long maxLength;
    private final DeclaredDigests declared;
    private final BodyBufferPool pool;
    private final UploadPace pace;
    private @Nullable DigestVerifyingStream opened;

    /** @param fields the fields of the form, which replace the headers of a put */
    public FormUploadBody(
            InputStream file, long maxLength, RequestHeaders fields, BodyBufferPool pool, UploadPace pace) {
        this.pace = pace;
        this.file = file;
        this.maxLength = maxLength;
        DeclaredDigests fromFields = DeclaredDigests.parse(fields, new PayloadSigningMode.Unsigned());
        this.declared = new DeclaredDigests(
                OptionalLong.empty(), fromFields.signingMode(), fromFields.md5(), fromFields.checksum());
        this.pool = pool;
    }

    @Override
    public OptionalLong length() {
        return OptionalLong.of(maxLength);
    }

    @Override
    public Optional<Checksum.Algorithm> declaredChecksum() {
        return Optional.ofNullable(declared.checksum()).map(DeclaredChecksum::algorithm);
    }

    @Override
    public BodyStream open(Set<Checksum.Algorithm> additional) {
        RequiredBodyDigests digests = new RequiredBodyDigests(declared, additional);
        DigestPipeline pipeline = pace.isUnderMemoryPressure()
                ? DigestPipeline.inline(digests.all())
                : new ParallelDigests(pool, digests.all());
        opened = new DigestVerifyingStream(file, declared, digests, pipeline, pace);
        return opened;
    }

    @Override
    public FailureTrackingInputStream openRaw() {
        return new FailureTrackingInputStream(file);
    }

    @Override
    public byte[] readFully(int limit) {
        try (BodyStream body = open()) {
            byte[] bytes = body.readNBytes(limit);
            body.digests();
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (opened != null) {
            opened.close();
        }
    }
}
