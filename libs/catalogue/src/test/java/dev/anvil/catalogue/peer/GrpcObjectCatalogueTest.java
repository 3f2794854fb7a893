package dev.anvil.catalogue.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.metadata.v1.CommitObjectRequest;
import dev.anvil.metadata.v1.CommitObjectResponse;
import dev.anvil.metadata.v1.DeleteObjectRequest;
import dev.anvil.metadata.v1.DeleteObjectResponse;
import dev.anvil.metadata.v1.LookUpObjectRequest;
import dev.anvil.metadata.v1.ObjectCatalogueGrpc;
import dev.anvil.metadata.v1.PartLayout;
import dev.anvil.metadata.v1.UpdateObjectRequest;
import dev.anvil.metadata.v1.UpdateObjectResponse;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.Checksum;
import dev.anvil.model.DriveId;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class GrpcObjectCatalogueTest {
    private static final Instant NOW = Instant.parse("2026-11-20T10:00:00Z");

    /** Records the requests and returns their own values. Fails first with the failures that a test has set. */
    private static final class Remembering extends ObjectCatalogueGrpc.ObjectCatalogueImplBase {
        private final Deque<Throwable> failures = new ArrayDeque<>();
        private final List<CommitObjectRequest> commits = new ArrayList<>();
        private int deletions;
        private int updates;

        private boolean fails(StreamObserver<?> observer) {
            Throwable failure = failures.poll();
            if (failure != null) {
                observer.onError(failure);
            }
            return failure != null;
        }

        @Override
        public void commitObject(CommitObjectRequest request, StreamObserver<CommitObjectResponse> observer) {
            commits.add(request);
            if (!fails(observer)) {
                observer.onNext(CommitObjectResponse.newBuilder()
                        .setVersionId(request.getVersionId())
                        .setModifiedMillis(NOW.toEpochMilli())
                        .setEtag(request.getEtag())
                        .setSize(request.getSize())
                        .setVersioned(true)
                        .addAllChecksums(request.getChecksumsList())
                        .build());
                observer.onCompleted();
            }
        }

        @Override
        public void lookUpObject(
                LookUpObjectRequest request, StreamObserver<dev.anvil.metadata.v1.ObjectVersion> observer) {
            if (!fails(observer)) {
                CommitObjectRequest last = commits.getLast();
                observer.onNext(dev.anvil.metadata.v1.ObjectVersion.newBuilder()
                        .setKey(last.getKey())
                        .setVersionId(last.getVersionId())
                        .setLatest(true)
                        .setSize(last.getSize())
                        .setEtag(last.getEtag())
                        .setModifiedMillis(NOW.toEpochMilli())
                        .addAllChecksums(last.getChecksumsList())
                        .setAttributes(last.getAttributes())
                        .addParts(PartLayout.newBuilder().setBlob(last.getBlob()))
                        .build());
                observer.onCompleted();
            }
        }

        @Override
        public void updateObject(UpdateObjectRequest request, StreamObserver<UpdateObjectResponse> observer) {
            updates++;
            if (!fails(observer)) {
                observer.onNext(UpdateObjectResponse.getDefaultInstance());
                observer.onCompleted();
            }
        }

        @Override
        public void deleteObject(DeleteObjectRequest request, StreamObserver<DeleteObjectResponse> observer) {
            deletions++;
            if (!fails(observer)) {
                observer.onNext(DeleteObjectResponse.getDefaultInstance());
                observer.onCompleted();
            }
        }
    }

    private final Remembering service = new Remembering();
    private final String name = "catalogue-" + System.identityHashCode(this);
    private final Server server;
    private final ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
    private final GrpcObjectCatalogue catalogue = new GrpcObjectCatalogue(channel);

    GrpcObjectCatalogueTest() throws IOException {
        server =
                InProcessServerBuilder.forName(name).addService(service).build().start();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private static ObjectCommit commit() {
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot : List.of(0, 1, 2, 3, 5)) {
            shards.put(slot, new ShardPlacement(DriveId.create(), ShardId.create(NOW)));
        }
        BlobLayout blob = new BlobLayout(BlobId.create(NOW), 5_000_000, new RedundancyScheme(4, 2), 262_144, shards);
        Checksum checksum = new Checksum(Checksum.Algorithm.CRC32C, new byte[] {1, 2, 3, 4});
        return new ObjectCommit(
                BucketId.create(),
                new ObjectKey("a/kéy"),
                VersionId.create(NOW),
                new UncommittedContent(
                        5_000_000, new ETag("0".repeat(32)), List.of(StoredChecksum.ofFullObject(checksum)), blob),
                ObjectAttributes.of(
                                Map.of(
                                        StoredHttpHeader.CONTENT_TYPE,
                                        "text/plain",
                                        StoredHttpHeader.CONTENT_ENCODING,
                                        "gzip",
                                        StoredHttpHeader.STORAGE_CLASS,
                                        "STANDARD_IA"),
                                Map.of("colour", "grün"),
                                List.of(new Tag("k", "")))
                        .withAcl("a list"),
                WritePreconditions.onTag("*", null),
                null,
                null);
    }

    @Test
    void returnsCommittedVersions() {
        ObjectCommit commit = commit();
        CommittedVersion committed = catalogue.commit(commit);
        assertThat(committed.version()).isEqualTo(commit.version());
        assertThat(committed.checksums()).isEqualTo(commit.content().checksums());
        assertThat(service.commits.getFirst().getPreconditions().getIfMatch()).isEqualTo("*");
        assertThat(service.commits.getFirst().getPreconditions().hasIfNoneMatch())
                .isFalse();

        ObjectVersion found = (ObjectVersion) catalogue.lookUp(commit.bucket(), commit.key(), null, ByteSelection.ALL);
        assertThat(found.attributes()).isEqualTo(commit.attributes());
        assertThat(found.parts().getFirst().blob()).isEqualTo(commit.content().blob());
    }

    @Test
    void repeatsACommitWithTheSameId() {
        service.failures.add(Status.UNAVAILABLE.asException());
        catalogue.commit(commit());
        assertThat(service.commits).hasSize(2);
        assertThat(service.commits.getLast()).isEqualTo(service.commits.getFirst());
    }

    @Test
    void doesNotRepeatUnsafeCalls() {
        service.failures.add(Status.UNAVAILABLE.asException());
        DeletionRequest deletion = new DeletionRequest(new ObjectKey("key"), null, WritePreconditions.NONE);
        assertThatThrownBy(() -> catalogue.delete(BucketId.create(), deletion))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(ServiceFailure.Kind.UNAVAILABLE));
        assertThat(service.deletions).isOne();
    }

    @Test
    void repeatedChangeDoesNotOverwriteALaterOne() {
        BucketId bucket = BucketId.create();
        ObjectKey key = new ObjectKey("key");
        ObjectVersion version = new ObjectVersion(
                key,
                VersionId.NULL,
                true,
                0,
                new ETag("0".repeat(32)),
                Instant.EPOCH,
                List.of(),
                ObjectAttributes.NONE,
                List.of(),
                ObjectBlobOffsets.NONE,
                0);
        List<Runnable> changes = List.of(
                () -> catalogue.changeObjectLock(bucket, key, null, new ObjectLockChange.LegalHoldChange(false), null),
                () -> catalogue.putTags(bucket, version, List.of(), null),
                () -> catalogue.putAcl(bucket, version, null, null));
        for (Runnable change : changes) {
            service.failures.add(Status.UNAVAILABLE.asException());
            assertThatThrownBy(change::run).isInstanceOf(ServiceFailure.class);
        }
        assertThat(service.updates).isEqualTo(changes.size());
    }

    @Test
    void refusalsAreNotRepeated() {
        service.failures.add(GrpcStatusConverter.toStatus(
                new ServiceFailure(ServiceFailure.Kind.PRECONDITION, "PRECONDITION_FAILED", "no")));
        assertThatThrownBy(() -> catalogue.commit(commit())).isInstanceOfSatisfying(ServiceFailure.class, failure -> {
            assertThat(failure.reason()).isEqualTo("PRECONDITION_FAILED");
            assertThat(failure.kind()).isEqualTo(ServiceFailure.Kind.PRECONDITION);
        });
        assertThat(service.commits).hasSize(1);
    }

    @Test
    void commitDuringAnOutageHasAnUnknownOutcome() {
        for (int i = 0; i < 5; i++) {
            service.failures.add(Status.UNAVAILABLE.asException());
        }
        assertThatThrownBy(() -> catalogue.commit(commit()))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(ServiceFailure.Kind.UNAVAILABLE));
        assertThat(service.commits).hasSize(3);
    }
}
