package dev.anvil.gateway.operation.object;

import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.body.BodyStream;
import dev.anvil.gateway.operation.body.BodyStreamFactory;
import dev.anvil.gateway.operation.body.FormUploadBody;
import dev.anvil.gateway.operation.body.RequestBody;
import dev.anvil.model.Checksum.Algorithm;
import java.io.InputStream;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * The bytes of a new object or part.
 *
 * @param length empty if the client has not declared it
 * @param checksums those that the client has chosen; empty for the default
 * @param opener opens the bytes so that the given checksums are computed; called after all checks have passed
 * @param byForm whether they are the file of an HTML form
 */
public record NewContent(
        OptionalLong length, Set<Algorithm> checksums, Function<Set<Algorithm>, BodyStream> opener, boolean byForm) {
    /** The checksum that S3 computes if the client has chosen none. */
    public static final Algorithm DEFAULT_CHECKSUM = Algorithm.CRC64NVME;

    public NewContent {
        checksums = Set.copyOf(checksums);
    }

    public static NewContent of(RequestBody body) {
        return new NewContent(
                body.length(),
                body.declaredChecksum().map(Set::of).orElse(Set.of()),
                body::open,
                body instanceof FormUploadBody);
    }

    /** Computes the digests in parallel, with buffers of the pool. */
    public static NewContent of(InputStream bytes, OptionalLong length, BodyBufferPool buffers) {
        return new NewContent(length, Set.of(), digests -> BodyStreamFactory.open(bytes, digests, buffers), false);
    }

    /** Computes the digests on the calling thread. */
    public static NewContent of(InputStream bytes, long length) {
        return new NewContent(
                OptionalLong.of(length),
                Set.of(),
                digests -> BodyStreamFactory.openOnCallingThread(bytes, digests),
                false);
    }

    NewContent withChecksums(Set<Algorithm> other) {
        return new NewContent(length, other, opener, byForm);
    }

    /** Returns the checksums that are stored. Every object gets one. */
    public Set<Algorithm> storedChecksums() {
        return checksums.isEmpty() ? Set.of(DEFAULT_CHECKSUM) : checksums;
    }
}
