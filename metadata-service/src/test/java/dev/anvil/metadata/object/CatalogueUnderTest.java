package dev.anvil.metadata.object;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.catalogue.peer.GrpcObjectCatalogue;
import dev.anvil.catalogue.peer.GrpcUploadCatalogue;
import dev.anvil.memorycatalogue.MemoryObjects;
import dev.anvil.memorycatalogue.MemoryUploads;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.bucket.RegionalBucketRows;
import dev.anvil.metadata.rpc.RunningService;
import dev.anvil.model.BucketId;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** An implementation of the catalogue's ports, with the changes of buckets that tests need. */
record CatalogueUnderTest(
        ObjectCatalogue objects,
        UploadCatalogue uploads,
        Function<ObjectCommit, CommittedVersion> commits,
        Consumer<BucketId> createBucket,
        BiConsumer<BucketId, Versioning> setVersioning,
        Consumer<BucketId> deleteBucket) {
    static final long MIN_PART_BYTES = 5 << 20;

    /** The fake of the gateway's tests. */
    static CatalogueUnderTest memory() {
        Map<BucketId, Versioning> buckets = new HashMap<>();
        MemoryObjects objects = new MemoryObjects(id -> Optional.ofNullable(buckets.get(id)), InstantSource.system());
        return new CatalogueUnderTest(
                objects,
                new MemoryUploads(objects, MIN_PART_BYTES),
                objects::commit,
                id -> buckets.put(id, Versioning.OFF),
                buckets::put,
                buckets::remove);
    }

    /** PostgreSQL, behind the metadata service and the client of gateways. */
    static CatalogueUnderTest sql() {
        RunningService service = RunningService.shared();
        ObjectCatalogue objects = new GrpcObjectCatalogue(service.channel());
        RegionalBucketRows buckets = service.bean(RegionalBucketRows.class);
        return new CatalogueUnderTest(
                objects,
                new GrpcUploadCatalogue(service.channel()),
                objects::commit,
                id -> buckets.create(id, Versioning.OFF),
                buckets::setVersioning,
                buckets::markDeletedIfEmpty);
    }

    /** Like {@link #sql}, but each commit is the second of a batch, which calls by gRPC cannot enforce. */
    static CatalogueUnderTest sqlInBatches() {
        CatalogueUnderTest sql = sql();
        BucketId other = sql.bucket(Versioning.OFF);
        WriteBatcher<ObjectCommit, CommittedVersion> batcher =
                RunningService.shared().bean(ObjectVersionCommitter.class).batchedCommits();
        return new CatalogueUnderTest(
                sql.objects,
                sql.uploads,
                commit -> batcher.complete(
                        commit,
                        batcher.executeBatch(List.of(RegionalCatalogue.commit(other, "other", 77), commit))
                                .getLast()),
                sql.createBucket,
                sql.setVersioning,
                sql.deleteBucket);
    }

    BucketId bucket(Versioning versioning) {
        BucketId bucket = BucketId.create();
        createBucket.accept(bucket);
        setVersioning.accept(bucket, versioning);
        return bucket;
    }

    CommittedVersion commit(ObjectCommit commit) {
        return commits.apply(commit);
    }
}
