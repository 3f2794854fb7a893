package dev.anvil.gateway.operation.body;

import dev.anvil.model.Checksum;
import dev.anvil.signature.PayloadSigningMode;
import java.io.InputStream;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * Opens bodies without declared digests, which come from a copy or an authenticated gRPC call, and computes their
 * digests.
 */
public final class BodyStreamFactory {
    private BodyStreamFactory() {}

    public static BodyStream open(InputStream bytes, Set<Checksum.Algorithm> computed, BodyBufferPool pool) {
        return open(bytes, computed, digests -> new ParallelDigests(pool, digests));
    }

    /** Needs no blocks of memory. */
    public static BodyStream openOnCallingThread(InputStream bytes, Set<Checksum.Algorithm> computed) {
        return open(bytes, computed, DigestPipeline::inline);
    }

    private static BodyStream open(
            InputStream bytes, Set<Checksum.Algorithm> computed, Function<List<Digest>, DigestPipeline> pipeline) {
        DeclaredDigests none = new DeclaredDigests(OptionalLong.empty(), new PayloadSigningMode.Unsigned(), null, null);
        RequiredBodyDigests digests = new RequiredBodyDigests(none, computed);
        return new DigestVerifyingStream(bytes, none, digests, pipeline.apply(digests.all()), UploadPace.NONE);
    }
}
