package dev.anvil.catalogue.peer;

import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.DescribeCatalogueRequest;
import dev.anvil.metadata.v1.DescribeCatalogueResponse;
import dev.anvil.model.CatalogueStamp;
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
    private final InstantSource clock;
    private volatile @Nullable CachedStamp cached;

    public StampCache(Channel channel, InstantSource clock) {
        this.stub = BlobCatalogueGrpc.newBlockingStub(channel);
        this.clock = clock;
    }

    /** Returns the latest stamp from the metadata service, whatever its age; empty before the first response. */
    @Override
    public Optional<CatalogueStamp> get() {
        return Optional.ofNullable(cached).map(CachedStamp::stamp);
    }

    /** Returns a stamp that is not older than {@code age}, for decisions that must not rely on an outdated one. */
    public CatalogueStamp notOlderThan(Duration age) {
        CachedStamp current = cached;
        return current != null && clock.instant().isBefore(current.requestedAt().plus(age))
                ? current.stamp()
                : refresh();
    }

    public CatalogueStamp refresh() {
        Instant requested = clock.instant();
        DescribeCatalogueResponse response = CatalogueCallExecutor.callWithRetries(
                () -> stub.describeCatalogue(DescribeCatalogueRequest.getDefaultInstance()));
        CatalogueStamp stamp = new CatalogueStamp(UuidBytes.toUuid(response.getCatalogueId()), response.getEpoch());
        cached = new CachedStamp(stamp, requested);
        return stamp;
    }
}
