package dev.anvil.gateway.body;

import dev.anvil.model.Checksum;
import dev.anvil.signature.PayloadVerification;
import java.io.InputStream;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Opens bodies without declared digests, which come from a copy or an authenticated gRPC call, and computes their
 * digests.
 */
public final class DigestingBodyStreamFactory {
    private DigestingBodyStreamFactory() {}

    public static BodyStream open(InputStream bytes, Set<Checksum.Algorithm> computed, BlockPool pool) {
        DeclaredDigests none =
                new DeclaredDigests(OptionalLong.empty(), new PayloadVerification.Unsigned(), null, null);
        RequiredBodyDigests digests = new RequiredBodyDigests(none, computed);
        List<Digest> all = digests.all();
        return new VerifiedStream(bytes, none, digests, new ParallelDigests(pool, all));
    }
}
