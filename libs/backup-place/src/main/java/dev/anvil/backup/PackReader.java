package dev.anvil.backup;

import dev.anvil.model.ByteRange;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads ranges of extents from the packs of one place. Neighbours in a pack share a request. Thread-safe. */
public record PackReader(BackupPlace place, UUID catalogue) {
    /** To read this many bytes in vain costs less than another request. */
    private static final int MAX_GAP = 256 << 10;

    private static final int MAX_REQUEST_BYTES = Pack.storedBytes(Pack.EXTENT_BYTES);

    /**
     * @param version that of the file of the pack
     * @param range relative to the extent
     */
    public record Wanted(Pack pack, String version, Pack.Extent extent, ByteRange range) {
        ByteRange stored() {
            return extent.storedRange(range);
        }
    }

    @FunctionalInterface
    public interface Receiver {
        /** @param content empty if the pack is damaged there */
        void accept(Wanted wanted, Optional<byte[]> content) throws IOException;
    }

    /** Passes each range to the receiver, in the order of their positions. */
    public void read(Collection<Wanted> ranges, Receiver receiver) throws IOException {
        List<Wanted> sorted = ranges.stream()
                .sorted(Comparator.comparing((Wanted wanted) -> wanted.pack().id())
                        .thenComparingLong(wanted -> wanted.stored().offset()))
                .toList();
        int first = 0;
        while (first < sorted.size()) {
            Wanted leader = sorted.get(first);
            long from = leader.stored().offset();
            long to = leader.stored().end();
            int end = first + 1;
            for (; end < sorted.size(); end++) {
                Wanted next = sorted.get(end);
                if (!next.pack().id().equals(leader.pack().id())
                        || next.stored().offset() - to > MAX_GAP
                        || next.stored().end() - from > MAX_REQUEST_BYTES) {
                    break;
                }
                to = Math.max(to, next.stored().end());
            }
            byte[] stored =
                    place.read(Pack.path(catalogue, leader.pack().id()), leader.version(), from, (int) (to - from));
            for (Wanted wanted : sorted.subList(first, end)) {
                receiver.accept(wanted, wanted.pack().decrypt(wanted.extent(), wanted.range(), stored, from));
            }
            first = end;
        }
    }
}
