package dev.anvil.gateway.operation.content;

import dev.anvil.blob.BlobReader;
import dev.anvil.blob.BlobSink;
import dev.anvil.blob.DamageListener;
import dev.anvil.blob.ShardDamage;
import dev.anvil.blob.TooFewShardsException;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.PartLayout;
import dev.anvil.catalogue.blob.BackedUpBlobs;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gateway.backend.cluster.PlacementViewSource;
import dev.anvil.gateway.operation.encryption.DataKey;
import dev.anvil.gateway.operation.encryption.DecryptingSink;
import dev.anvil.gateway.operation.encryption.EncryptedRanges;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Reads the content of objects from their blobs. If the drives have too few shards, it tries the backups.
 *
 * <p>A read writes the parts of a version in order, and {@link Progress} holds the position of the next byte. Whatever
 * interrupts the read of a blob, it continues from that position:
 *
 * <ul>
 *   <li><b>The client is behind.</b> A {@link PacedOutput} has refused bytes. {@link ClientIsBehind} then ends the read
 *       of the blob, which frees its buffers and its calls to the drives while the download waits. Afterwards the first
 *       units are read one by one, because the client is likely to fall behind again.
 *   <li><b>The shards have moved.</b> If drives report missing shards, the layout is looked up again, and the read
 *       continues with the new one.
 *   <li><b>Too few shards remain.</b> The rest of the blob comes from a backup. If no backup has it, the object counts
 *       as lost only if the drives and the catalogue both confirm that. Otherwise the client is told to retry.
 * </ul>
 *
 * <p>The {@link PinRenewer} keeps the blobs of a long read from being deleted. Thread-safe: the state of a read belongs
 * to its call.
 */
@Component
public final class ContentReader {
    private static final Logger LOG = LoggerFactory.getLogger(ContentReader.class);
    private static final int MAX_PROBED_BLOBS = 8;

    /** How often a read follows the shards of one blob. During a slow read, they can be rewritten and then moved. */
    private static final int MAX_LAYOUT_CHANGES = 4;

    /** Smaller downloads are accepted even if there is no spare capacity for parking them. */
    private static final int LARGE_BYTES = 1 << 20;

    /** A client that was behind must take this many units in time before the gateway reads ahead for it again. */
    private static final int SINGLE_UNITS = 16;

    /** Under memory pressure, a new client must first take this many units, which is more than its socket holds. */
    private static final int FIRST_SINGLE_UNITS = 4;

    /** A read from a backup holds as much memory as one from the drives, which has a stripe and reads ahead. */
    private static final int BACKUP_READ_BYTES = 1 << 20;

    private static final int BACKUP_WRITE_BYTES = 256 << 10;

    private static final int LAYOUT_BYTES = 1 << 10;
    private static final int BLOB_OFFSET_BYTES = 24;

    private final BlobReader reader;
    private final ObjectCatalogue objects;
    private final BackedUpBlobs backups;
    private final DamageListener damageListener;
    private final PinRenewer pinRenewer;
    private final PlacementViewSource views;

    public ContentReader(
            BlobReader reader,
            ObjectCatalogue objects,
            BackedUpBlobs backups,
            DamageListener damageListener,
            PinRenewer pinRenewer,
            PlacementViewSource views) {
        this.reader = reader;
        this.objects = objects;
        this.backups = backups;
        this.damageListener = damageListener;
        this.pinRenewer = pinRenewer;
        this.views = views;
    }

    /**
     * Returns whether enough drives with shards of the whole version are available now. Does not read them. The version
     * must have been looked up with all bytes.
     */
    public boolean isAvailable(ObjectVersion version) {
        ObjectBlobOffsets later = version.remainingBlobs();
        boolean available = isAvailable(version.parts());
        for (int from = 0; available && from < later.count(); from += ObjectCatalogue.MAX_LAYOUTS) {
            available = isAvailable(layouts(later, from));
        }
        return available;
    }

    /**
     * Returns whether the drives report that the content is lost. Reads only the first stripe of the first blobs, so
     * that the answer takes little time for objects of any size. The version must have been looked up with all bytes.
     */
    public boolean isLost(ObjectVersion version) {
        try {
            for (PartLayout part :
                    version.parts().stream().limit(MAX_PROBED_BLOBS).toList()) {
                BlobLayout blob = part.blob();
                long stripe = Math.min(blob.length(), (long) blob.scheme().data() * blob.unitBytes());
                read(part, null, new Progress(new ByteRange(part.offset(), stripe), OutputStream.nullOutputStream()));
            }
            return false;
        } catch (ServiceFailure e) {
            if (e.is(RefusalReason.OBJECT_LOST)) {
                return true;
            }
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isAvailable(List<PartLayout> parts) {
        PlacementView view = views.current();
        return parts.stream()
                .map(PartLayout::blob)
                .allMatch(blob -> blob.shards().values().stream()
                                .filter(shard -> view.drive(shard.drive())
                                        .filter(drive -> drive.state().isReadable())
                                        .isPresent())
                                .count()
                        >= blob.scheme().data());
    }

    /**
     * Writes the range of the version, decrypted if there is a key. The version must have been looked up with these
     * bytes. For objects with many parts, further layouts are looked up in pages during the read. If this method fails,
     * a part of the range may have been written, and the caller must close the connection.
     */
    public void read(ObjectVersion version, @Nullable DataKey key, ByteRange range, OutputStream out)
            throws IOException {
        Progress progress = new Progress(range, out);
        if (out instanceof PacedOutput paced) {
            if (range.length() > LARGE_BYTES) {
                paced.requireSpareCapacity();
                progress.singleUnits = paced.isUnderMemoryPressure() ? FIRST_SINGLE_UNITS : 0;
            }
            progress.paceBy(paced, layoutBytes(version));
        }
        try (PinRenewer.RunningRead running = pinRenewer.begin(version)) {
            progress.onSent = running::sent;
            for (PartLayout part : version.parts()) {
                read(part, key, progress);
            }
            ObjectBlobOffsets later = version.remainingBlobs();
            for (int from = 0;
                    from < later.count() && progress.next < progress.end;
                    from += ObjectCatalogue.MAX_LAYOUTS) {
                for (PartLayout part : layouts(later, from)) {
                    read(part, key, progress);
                }
            }
        }
        if (progress.next != progress.end) {
            throw new IllegalStateException("the blobs of " + version.key() + " end at byte " + progress.next
                    + ", but the range ends at byte " + progress.end);
        }
    }

    private static long layoutBytes(ObjectVersion version) {
        long later = version.remainingBlobs().count();
        return (version.parts().size() + Math.min(later, ObjectCatalogue.MAX_LAYOUTS)) * LAYOUT_BYTES
                + later * BLOB_OFFSET_BYTES;
    }

    /** Returns the range of the version as a stream, which is read ahead. Closing the stream ends the read. */
    public InputStream open(ObjectVersion version, @Nullable DataKey key, ByteRange range) {
        return ContentPipe.start(out -> read(version, key, range, out));
    }

    private List<PartLayout> layouts(ObjectBlobOffsets later, int from) {
        int to = Math.min(from + ObjectCatalogue.MAX_LAYOUTS, later.count());
        Map<BlobId, BlobStatus.Known> found =
                objects.layouts(IntStream.range(from, to).mapToObj(later::blob).toList());
        List<PartLayout> parts = new ArrayList<>(to - from);
        for (int index = from; index < to; index++) {
            BlobStatus.Known status = found.get(later.blob(index));
            if (status == null) {
                throw RefusalReason.TOO_FEW_SHARDS.failure(
                        "blob " + later.blob(index) + " was deleted during the read");
            }
            parts.add(new PartLayout(0, later.offset(index), status.layout()));
        }
        return parts;
    }

    private void read(PartLayout part, @Nullable DataKey key, Progress progress) throws IOException {
        BlobLayout layout = part.blob();
        for (int changes = 0; ; changes++) {
            try {
                readRest(part, key, progress, fromDrives(layout, progress));
                return;
            } catch (TooFewShardsException e) {
                BlobStatus.Known status = lookUpAgain(layout, e).orElse(null);
                if (status == null || status.layout().equals(layout) || changes == MAX_LAYOUT_CHANGES) {
                    if (readRestFromBackup(part, key, progress)) {
                        return;
                    }
                    boolean isLost =
                            status instanceof BlobStatus.Live && status.layout().equals(layout) && e.isLost();
                    throw isLost ? lost(layout, e) : unreadable(e);
                }
                layout = status.layout();
                LOG.info(
                        "Shards of a blob were moved during a read: blob {}, continuing at byte {}",
                        layout.blob(),
                        progress.next);
            }
        }
    }

    /**
     * The shards are at their locations according to the catalogue, but the drives report that too few of them exist.
     */
    private static ServiceFailure lost(BlobLayout blob, TooFewShardsException e) {
        LOG.warn("Blob lost: {}: {}", blob.blob(), e.getMessage());
        return RefusalReason.OBJECT_LOST.failure(String.valueOf(e.getMessage()), e);
    }

    /** The drives may return, so the client should retry. */
    private static ServiceFailure unreadable(TooFewShardsException e) {
        return RefusalReason.TOO_FEW_SHARDS.failure(String.valueOf(e.getMessage()), e);
    }

    private BlobSource fromDrives(BlobLayout blob, Progress progress) {
        return (range, sink) -> reader.read(blob, range, progress.singleUnits, sink, damageListener);
    }

    /** Returns false if no backup has the rest of the part. */
    private boolean readRestFromBackup(PartLayout part, @Nullable DataKey key, Progress progress) throws IOException {
        progress.heldBytes += BACKUP_READ_BYTES;
        try {
            readRest(part, key, progress, new BackupSource(part.blob()));
            return true;
        } catch (NotInBackup _) {
            return false;
        } finally {
            progress.heldBytes -= BACKUP_READ_BYTES;
        }
    }

    private static void readRest(PartLayout part, @Nullable DataKey key, Progress progress, BlobSource source)
            throws IOException {
        BlobLayout blob = part.blob();
        long to = Math.min(progress.end, part.offset() + EncryptedRanges.contentLength(blob, key != null));
        for (long from = Math.max(progress.next, part.offset()); from < to; from = progress.next) {
            ByteRange range = new ByteRange(from - part.offset(), to - from);
            try {
                if (key == null) {
                    source.read(range, progress);
                } else {
                    DecryptingSink sink = key.decryptingSink(blob.blob(), blob.length(), range, progress);
                    source.read(sink.encryptedRange(), sink);
                }
                return;
            } catch (ClientIsBehind _) {
                progress.awaitClient();
            }
        }
    }

    /** The stored bytes of one blob. */
    private interface BlobSource {
        void read(ByteRange range, BlobSink sink) throws IOException;
    }

    /** Keeps the bytes that it has fetched last, so that a slow client does not cause their download again. */
    private final class BackupSource implements BlobSource {
        private final BlobId blob;
        private ByteBuffer fetched = ByteBuffer.allocate(0);
        private long fetchedFrom;

        BackupSource(BlobLayout layout) {
            this.blob = layout.blob();
        }

        @Override
        public void read(ByteRange range, BlobSink sink) throws IOException {
            long next = range.offset();
            while (next < range.end()) {
                if (next < fetchedFrom || next >= fetchedFrom + fetched.remaining()) {
                    fetched = backups.read(blob, next, range.end(), BACKUP_READ_BYTES)
                            .orElseThrow(NotInBackup::new)
                            .slice();
                    fetchedFrom = next;
                }
                int from = (int) (next - fetchedFrom);
                int length =
                        Math.clamp(range.end() - next, 0, Math.min(BACKUP_WRITE_BYTES, fetched.remaining() - from));
                sink.write(fetched.slice(from, length));
                next += length;
            }
        }
    }

    /** No backup has an intact copy of the next bytes. */
    private static final class NotInBackup extends IOException {
        private static final long serialVersionUID = 1;
    }

    /** Returns the current layout of the blob, because workers may have moved its shards or changed its scheme. */
    private Optional<BlobStatus.Known> lookUpAgain(BlobLayout blob, TooFewShardsException failure) {
        return failure.isLost() || failure.damages().stream().anyMatch(ShardDamage::isLoss)
                ? Optional.ofNullable(objects.layouts(List.of(blob.blob())).get(blob.blob()))
                : Optional.empty();
    }

    /** Ends the read of a blob, which releases its buffers and its calls to the drives. */
    private static final class ClientIsBehind extends IOException {
        private static final long serialVersionUID = 1;

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }

    /** The position of the next byte. */
    private static final class Progress implements BlobSink {
        private final BlobSink out;
        private final long end;
        private long next;
        private @Nullable PacedOutput paced;
        private long heldBytes;
        private int singleUnits;
        private IntConsumer onSent = _ -> {};

        Progress(ByteRange range, OutputStream out) {
            this.out = BlobSink.to(out);
            this.next = range.offset();
            this.end = range.end();
        }

        void paceBy(PacedOutput output, long layoutBytes) {
            paced = output;
            heldBytes = layoutBytes;
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            write(new ByteBuffer[] {bytes});
        }

        @Override
        public void write(ByteBuffer[] units) throws IOException {
            int length = remainingIn(units);
            if (paced == null) {
                out.write(units);
            } else if (!paced.offer(units)) {
                advance(length - remainingIn(units));
                throw new ClientIsBehind();
            }
            advance(length);
            singleUnits = Math.max(0, singleUnits - 1);
        }

        private static int remainingIn(ByteBuffer[] units) {
            int bytes = 0;
            for (ByteBuffer unit : units) {
                bytes += unit.remaining();
            }
            return bytes;
        }

        private void advance(int bytes) {
            next += bytes;
            onSent.accept(bytes);
        }

        void awaitClient() throws IOException {
            Objects.requireNonNull(paced).awaitClient(heldBytes);
            singleUnits = SINGLE_UNITS;
        }
    }
}
