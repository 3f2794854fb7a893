package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.ObjectLockAndEncryption;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.catalogue.peer.GrpcObjectCatalogue;
import dev.anvil.catalogue.peer.GrpcUploadCatalogue;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.CreateTenantRequest;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import io.grpc.ManagedChannel;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The client of gateways and workers with the real service: what a client stores is returned unchanged. */
class CatalogueClientIT {
    private static final ObjectKey KEY = new ObjectKey("folder/a");
    private static final long PART_BYTES = 5 << 20;

    private final ManagedChannel channel = RunningService.shared().channel();
    private final GrpcObjectCatalogue objects = new GrpcObjectCatalogue(channel);
    private final GrpcUploadCatalogue uploads = new GrpcUploadCatalogue(channel);
    private final BucketId bucket = bucket();

    private BucketId bucket() {
        String tenant = TenantCatalogueGrpc.newBlockingStub(channel)
                .createTenant(CreateTenantRequest.newBuilder()
                        .setName(RunningService.fresh("tenant"))
                        .build())
                .getTenantId();
        return IdBytesConverter.bucket(BucketCatalogueGrpc.newBlockingStub(channel)
                .createBucket(CreateBucketRequest.newBuilder()
                        .setName(RunningService.fresh("client-bucket"))
                        .setTenantId(tenant)
                        .putSettings("versioning", "Enabled")
                        .build())
                .getBucketId());
    }

    private static UncommittedContent content(long size) {
        return new UncommittedContent(size, RegionalCatalogue.etag(size), List.of(), RegionalCatalogue.blob(size));
    }

    @Test
    void storesObjects() {
        Retention retention = new Retention(RetentionMode.GOVERNANCE, Instant.parse("2020-01-01T00:00:00Z"));
        ObjectAttributes attributes = ObjectAttributes.of(
                        Map.of(
                                StoredHttpHeader.CONTENT_TYPE,
                                "text/plain",
                                StoredHttpHeader.CONTENT_ENCODING,
                                "gzip",
                                StoredHttpHeader.STORAGE_CLASS,
                                "STANDARD_IA"),
                        Map.of("colour", "grün"),
                        List.of(new Tag("k", "")))
                .with(new ObjectLockAndEncryption(retention, false, new Encryption.CustomerKeyCheck("salt", "check")))
                .withAcl("{}");
        UncommittedContent content = content(100);
        CommittedVersion committed = objects.commit(new ObjectCommit(
                bucket, KEY, RegionalCatalogue.versionId(), content, attributes, WritePreconditions.NONE, null, null));

        ObjectVersion found = (ObjectVersion) objects.lookUp(bucket, KEY, null, ByteSelection.ALL);
        assertThat(found.attributes()).isEqualTo(attributes);
        assertThat(found.parts())
                .singleElement()
                .satisfies(part -> assertThat(part.blob()).isEqualTo(content.blob()));
        assertThat(objects.layouts(List.of(found.parts().getFirst().blob().blob())))
                .hasSize(1);
        assertThat(objects.list(new ListQuery(bucket, "", "", "", 10)).entries())
                .singleElement()
                .isInstanceOfSatisfying(
                        ObjectSummary.class,
                        summary -> assertThat(summary.version()).isEqualTo(committed.version()));

        objects.changeObjectLock(bucket, KEY, null, new ObjectLockChange.RetentionChange(null, true));
        assertThat(((ObjectVersion) objects.lookUp(bucket, KEY, null, null))
                        .attributes()
                        .protection()
                        .retention())
                .isNull();
        objects.delete(bucket, new DeletionRequest(KEY, null, WritePreconditions.NONE));
        assertThat(objects.lookUp(bucket, KEY, null, null)).isInstanceOf(DeleteMarker.class);
    }

    @Test
    void storesUploads() {
        Upload upload = uploads.create(new NewUpload(bucket, KEY, ObjectAttributes.NONE, null, false, null, null));
        UploadRef reference = new UploadRef(bucket, KEY, upload.id());
        assertThat(uploads.lookUp(reference)).isEqualTo(upload);
        uploads.commitPart(new PartCommit(reference, 1, content(PART_BYTES)));
        uploads.commitPart(new PartCommit(reference, 2, content(7)));
        List<CompletedPart> parts = uploads.listParts(reference, 0, 10).parts().stream()
                .map(part -> new CompletedPart(part.number(), part.etag(), List.of()))
                .toList();
        CommittedVersion committed = uploads.complete(new UploadCompletion(
                reference,
                RegionalCatalogue.versionId(),
                parts,
                WritePreconditions.NONE,
                List.of(),
                OptionalLong.of(PART_BYTES + 7),
                null,
                null));
        assertThat(committed.size()).isEqualTo(PART_BYTES + 7);
        assertThat(objects.parts(bucket, KEY, null, 0, 10).parts()).hasSize(2);
    }
}
