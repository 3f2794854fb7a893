package dev.anvil.client;

import dev.anvil.admin.v1.DamagedBlob;
import dev.anvil.admin.v1.MissingShard;
import dev.anvil.admin.v1.SilentDrive;
import dev.anvil.admin.v1.VerifyBlobsRequest;
import dev.anvil.admin.v1.VerifyBlobsResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The position and the findings of a pass over all blobs. A pass that was saved can be continued later. */
public final class BlobVerification {
    /** The states of a damaged blob, the worst first. */
    enum State {
        LOST,
        UNCERTAIN,
        IN_BACKUP,
        REDUCED
    }

    private static final int FORMAT = 2;

    private final boolean contents;
    private final int limit;
    private final Map<State, Long> counts = new EnumMap<>(State.class);
    private long blobs;

    /** The position of the last page, with the silent drives, the worst blobs and the bytes of all pages. */
    private VerifyBlobsResponse summary =
            VerifyBlobsResponse.newBuilder().setMore(true).build();

    /**
     * @param contents whether the drives read the shards
     * @param limit the number of damaged blobs to list
     */
    public BlobVerification(boolean contents, int limit) {
        this.contents = contents;
        this.limit = limit;
    }

    public byte[] save() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(FORMAT);
        out.writeLong(blobs);
        for (State state : State.values()) {
            out.writeLong(count(state));
        }
        summary.writeDelimitedTo(out);
        return bytes.toByteArray();
    }

    /** Continues with the result of {@link #save}. */
    public void restore(byte[] saved) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(saved));
        if (in.readInt() != FORMAT) {
            throw new IOException("the saved progress has an unknown format");
        }
        blobs = in.readLong();
        for (State state : State.values()) {
            counts.put(state, in.readLong());
        }
        summary = VerifyBlobsResponse.parseDelimitedFrom(in);
    }

    public boolean hasNext() {
        return summary.getMore();
    }

    /** Verifies the next page. After a failure, it can be called again. */
    public void next(AdminClient server) {
        VerifyBlobsRequest request = VerifyBlobsRequest.newBuilder()
                .setAfter(summary.getNext())
                .setPartial(summary.getPartial())
                .setUntilMillis(summary.getUntilMillis())
                .build();
        add(
                contents
                        ? server.verification().verifyContents(request)
                        : server.verification().verifyBlobs(request));
    }

    void add(VerifyBlobsResponse page) {
        blobs += page.getBlobs();
        page.getDamagedList().forEach(blob -> counts.merge(stateOf(blob), 1L, Long::sum));
        Map<String, SilentDrive> silent = new LinkedHashMap<>();
        Stream.concat(silent().stream(), page.getSilentList().stream())
                .forEach(drive -> silent.putIfAbsent(drive.getDriveId(), drive));
        List<DamagedBlob> worst = Stream.concat(damaged().stream(), page.getDamagedList().stream())
                .sorted(Comparator.comparing(this::stateOf))
                .limit(limit)
                .toList();
        summary = page.toBuilder()
                .clearSilent()
                .addAllSilent(silent.values())
                .clearDamaged()
                .addAllDamaged(worst)
                .setReadBytes(readBytes() + page.getReadBytes())
                .build();
    }

    /** Unless the contents are read, a damaged shard may have an intact unit for every stripe that needs one. */
    State stateOf(DamagedBlob blob) {
        if (blob.getPresent() >= blob.getData()) {
            return State.REDUCED;
        }
        if (blob.getInBackup()) {
            return State.IN_BACKUP;
        }
        long unread = contents
                ? 0
                : blob.getMissingList().stream()
                        .filter(MissingShard::getDamaged)
                        .count();
        return blob.getPresent() + blob.getUnknown() + unread >= blob.getData() ? State.UNCERTAIN : State.LOST;
    }

    boolean readsContents() {
        return contents;
    }

    int limit() {
        return limit;
    }

    public long blobs() {
        return blobs;
    }

    long count(State state) {
        return counts.getOrDefault(state, 0L);
    }

    public long readBytes() {
        return summary.getReadBytes();
    }

    List<DamagedBlob> damaged() {
        return summary.getDamagedList();
    }

    List<SilentDrive> silent() {
        return summary.getSilentList();
    }
}
