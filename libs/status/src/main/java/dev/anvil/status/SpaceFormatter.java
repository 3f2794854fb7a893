package dev.anvil.status;

import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.model.HumanReadableBytes;
import java.util.ArrayList;
import java.util.List;

/** The words about the space that the status, the console and the alerts share. */
public final class SpaceFormatter {
    /** Drives never fill quite evenly. Less than this part of the room is not worth a sentence. */
    private static final int NOTABLE_DIVISOR = 10;

    private SpaceFormatter() {}

    public static String room(SpaceDescription space) {
        return bytes(space.getRoomBytes()) + " of objects"
                + (isNotable(space.getRoomBytes() - space.getRoomForSmallBytes(), space)
                        ? " above 257 KiB, or " + bytes(space.getRoomForSmallBytes()) + " of objects up to 64 KiB"
                        : "");
    }

    /** Like {@link #room}, without the sizes of objects to which the two ends belong. */
    public static String roomInBrief(SpaceDescription space) {
        boolean differs = isNotable(space.getRoomBytes() - space.getRoomForSmallBytes(), space);
        return (differs ? bytes(space.getRoomForSmallBytes()) + " to " : "") + bytes(space.getRoomBytes());
    }

    public static String use(SpaceDescription space) {
        if (space.getDeletionHalted()) {
            return "the objects of the restored catalogue, and any newer data that it does not know";
        }
        return (space.getEstimated() ? "about " : "") + bytes(space.getObjectBytes()) + " objects, "
                + bytes(space.getHistoryBytes()) + " history, " + bytes(space.getParityBytes()) + " parity, "
                + bytes(space.getDeletedBytes()) + " kept for backups or being deleted, "
                + bytes(space.getGarbageBytes())
                + " garbage";
    }

    /** Returns sentences about the free space that these drives cannot use well; empty if there is none. */
    public static String limits(SpaceDescription space) {
        List<String> sentences = new ArrayList<>();
        if (isNotable(space.getUnusableBytes(), space)) {
            sentences.add(bytes(space.getUnusableBytes()) + " of the free space cannot be used.");
        }
        if (isNotable(space.getWeakRoomBytes(), space)) {
            sentences.add("The last " + bytes(space.getWeakRoomBytes()) + " of objects get less redundancy.");
        }
        if (!sentences.isEmpty()) {
            sentences.add("Each object needs several drives, on several nodes if there are three or more, and too few"
                    + " of them have that much room, not counting slow ones. If this remains after repairs and"
                    + " rebalancing, replace the slow drives or enlarge the fullest ones.");
        }
        return String.join(" ", sentences);
    }

    private static String bytes(long count) {
        return new HumanReadableBytes(count).toString();
    }

    private static boolean isNotable(long bytes, SpaceDescription space) {
        return bytes > space.getRoomBytes() / NOTABLE_DIVISOR;
    }
}
