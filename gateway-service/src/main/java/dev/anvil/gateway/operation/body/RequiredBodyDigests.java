package dev.anvil.gateway.operation.body;

import dev.anvil.model.Checksum;
import dev.anvil.signature.PayloadSigningMode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The digests that a body needs: MD5 for its entity tag, and those that the client has sent or requested. */
final class RequiredBodyDigests {
    private final Digest md5 = Digest.md5();
    private final Map<Checksum.Algorithm, Digest> byAlgorithm = new EnumMap<>(Checksum.Algorithm.class);
    private final @Nullable ChunkSignatureDigest chunks;
    private byte @Nullable [] md5Value;
    private @Nullable Map<Checksum.Algorithm, Checksum> checksums;

    RequiredBodyDigests(DeclaredDigests declared, Set<Checksum.Algorithm> additional) {
        additional.forEach(this::add);
        DeclaredChecksum declaredChecksum = declared.checksum();
        if (declaredChecksum != null) {
            add(declaredChecksum.algorithm());
        }
        if (declared.signingMode() instanceof PayloadSigningMode.WholeHash) {
            add(Checksum.Algorithm.SHA256);
        }
        this.chunks = declared.signingMode() instanceof PayloadSigningMode.SignedChunks signed
                ? new ChunkSignatureDigest(signed.verifier())
                : null;
    }

    private void add(Checksum.Algorithm algorithm) {
        byAlgorithm.computeIfAbsent(algorithm, Digest::of);
    }

    List<Digest> all() {
        List<Digest> all = new ArrayList<>(byAlgorithm.values());
        all.add(md5);
        if (chunks != null) {
            all.add(chunks);
        }
        return all;
    }

    byte[] md5() {
        if (md5Value == null) {
            md5Value = md5.finish();
        }
        return md5Value;
    }

    byte[] sha256() {
        return Objects.requireNonNull(checksums().get(Checksum.Algorithm.SHA256))
                .bytes();
    }

    Map<Checksum.Algorithm, Checksum> checksums() {
        if (checksums == null) {
            Map<Checksum.Algorithm, Checksum> finished = new EnumMap<>(Checksum.Algorithm.class);
            byAlgorithm.forEach(
                    (algorithm, digest) -> finished.put(algorithm, new Checksum(algorithm, digest.finish())));
            checksums = finished;
        }
        return checksums;
    }
}
