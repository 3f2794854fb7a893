package dev.anvil.gateway.content;

import dev.anvil.blob.BlobWriter;
import dev.anvil.blob.TooFewDrivesException;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.admission.QuotaGuard;
import dev.anvil.gateway.body.BodyDigests;
import dev.anvil.gateway.body.BodyStream;
import dev.anvil.gateway.cluster.PlacementViewSource;
import dev.anvil.gateway.encryption.EncryptedRangeCalculator;
import dev.anvil.gateway.encryption.NewObjectDataKey;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.io.LimitedInputStream;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes bodies to drives. After a failure it deletes the shards that it can reach; the sweep deletes the rest. */
@Component
public final class ContentWriter {
    /** S3's limit for an object that is uploaded at once, and for a part. */
    public static final long MAX_BYTES = 5L << 30;

    private final BlobWriter writer;
    private final PlacementViewSource views;
    private final InstantSource clock;
    private final QuotaGuard quotas;

    public ContentWriter(BlobWriter writer, PlacementViewSource views, InstantSource clock, QuotaGuard quotas) {
        this.writer = writer;
        this.views = views;
        this.clock = clock;
        this.quotas = quotas;
    }

    /** Writes the whole body and verifies its digests. The body is encrypted if {@code dataKey} is not null. */
    public BodyWrittenToDrives write(BodyStream body, @Nullable NewObjectDataKey dataKey) throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(
                new LimitedInputStream(
                        body,
                        MAX_BYTES,
                        () -> RefusalReason.ENTITY_TOO_LARGE.failure(
                                "the request body is longer than " + MAX_BYTES + " bytes")),
                1);
        int first = bytes.read();
        if (first < 0) {
            return new BodyWrittenToDrives(body.digests(), null, dataKey);
        }
        bytes.unread(first);
        BlobLayout layout = write(bytes, dataKey);
        try {
            BodyDigests digests = body.digests();
            long expected =
                    dataKey == null ? digests.length() : EncryptedRangeCalculator.encryptedLength(digests.length());
            if (expected != layout.length()) {
                throw new IllegalStateException(
                        "content of " + digests.length() + " bytes was stored as " + layout.length() + " bytes");
            }
            return new BodyWrittenToDrives(digests, layout, dataKey);
        } catch (RuntimeException e) {
            writer.discard(layout);
            throw e;
        }
    }

    /**
     * Sends the commit that makes written content visible. If a quota of the bucket or the catalogue refuses it, the
     * shards are deleted; if its outcome is unknown, they remain, because the catalogue may refer to them
     * (docs/PROTOCOL.md, rules SILENT and REFUSED).
     *
     * @param commit throws a {@link ServiceFailure}, or an exception caused by one, if the content was not committed
     */
    public <T> T commit(Bucket bucket, UncommittedContent content, Supplier<T> commit) {
        boolean sent = false;
        try {
            quotas.confirm(bucket, content.size());
            sent = true;
            return commit.get();
        } catch (RuntimeException e) {
            BlobLayout blob = content.blob();
            if (blob != null && (!sent || isRefusal(e))) {
                writer.discard(blob);
            }
            throw e;
        }
    }

    /** Returns whether the failure proves that nothing was committed. Other failures may occur after the commit. */
    private static boolean isRefusal(Throwable failure) {
        return switch (failure) {
            case ServiceFailure serviceFailure ->
                switch (serviceFailure.kind()) {
                    case NOT_FOUND, PRECONDITION, CONFLICT, DENIED -> true;
                    case INVALID, UNAVAILABLE, EXHAUSTED, UNAUTHENTICATED, LOST, INTERNAL -> false;
                };
            default -> failure.getCause() != null && isRefusal(failure.getCause());
        };
    }

    private BlobLayout write(InputStream bytes, @Nullable NewObjectDataKey dataKey) throws IOException {
        PlacementView view = views.current();
        RedundancyScheme scheme = view.schemeForWriting()
                .orElseThrow(() -> RefusalReason.NO_DRIVES.failure("no drive is available for the object"));
        BlobId blob = BlobId.create(clock.instant());
        List<DriveId> drives = view.drivesFor(blob);
        try {
            InputStream written = dataKey == null ? bytes : dataKey.key().encryptingStream(blob, bytes);
            return writer.write(blob, scheme, drives, written);
        } catch (TooFewDrivesException e) {
            // The affected drives are named only in the log, because gRPC clients receive this message.
            throw e.isOutOfSpace() || view.isFull()
                    ? RefusalReason.STORAGE_FULL.failure("the drives are full", e)
                    : RefusalReason.TOO_FEW_DRIVES.failure(
                            "too few drives are available for the object: try again later", e);
        }
    }
}
