package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.ExpectedCatalogue;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.DescribeCatalogueRequest;
import dev.anvil.metadata.v1.DescribeCatalogueResponse;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.message.UuidBytes;
import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The id and epoch of the catalogue that the shards of this process belong to. The epoch increases. */
public final class StampCache implements Supplier<Optional<CatalogueStamp>> {
    private record CachedStamp(CatalogueStamp stamp, Instant requestedAt) {}

    private final BlobCatalogueBlockingStub stub;
    private final ExpectedCatalogue expected;
    private final InstantSource clock;
    private volatile @Nullable CachedStamp cached;

    public StampCache(Channel channel, ExpectedCatalogue expected, InstantSource clock) {
        this.expected = expected;
        this.stub = BlobCatalogueGrpc.newBlockingStub(channel);
        this.clock = clock;
    }

    /** Returns the stamp of the expected catalogue, whatever its age. A drive would not check a call without one. */
    @Override
    public Optional<CatalogueStamp> get() {
        return expected.stamp().or(() -> Optional.of(refresh()));
    }

    /** Returns a stamp that is not older than {@code age}, for decisions that must not rely on an outdated one. */
    public CatalogueStamp notOlderThan(Duration age) {
        CachedStamp current = cached;
        return current != null
                        && clock.instant().isBefore(current.requestedAt().plus(age))
                        && isExpected(current.stamp())
                ? current.stamp()
                : refresh();
    }

    /** Fails if the metadata service has another catalogue than the drives. */
    public CatalogueStamp refresh() {
        Instant requested = clock.instant();
        DescribeCatalogueResponse response = CatalogueCallExecutor.callWithRetries(
                () -> stub.describeCatalogue(DescribeCatalogueRequest.getDefaultInstance()));
        CatalogueStamp stamp = new CatalogueStamp(UuidBytes.toUuid(response.getCatalogueId()), response.getEpoch());
        expected.noteServed(stamp);
        if (!isExpected(stamp)) {
            throw RefusalReason.WRONG_CATALOGUE.failure();
        }
        cached = new CachedStamp(stamp, requested);
        return stamp;
    }

    private boolean isExpected(CatalogueStamp stamp) {
        return expected.stamp()
                .filter(own -> own.catalogue().equals(stamp.catalogue()))
                .isPresent();
    }
}
