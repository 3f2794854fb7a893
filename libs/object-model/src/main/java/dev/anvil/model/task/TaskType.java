package dev.anvil.model.task;

import java.util.Arrays;
import java.util.Locale;

/** The types of background tasks. The numbers are those of the contract (tasks.proto) and of the databases. */
public enum TaskType {
    RECLAIM_BLOB(1, TaskPriority.ORDINARY, false),
    REPAIR_BLOB(2, TaskPriority.URGENT, false),
    EXPIRE(4, TaskPriority.BACKGROUND, true),
    SWEEP_DRIVE(7, TaskPriority.BACKGROUND, true),
    REBALANCE(8, TaskPriority.BACKGROUND, true),
    /** A type of a later release. */
    UNKNOWN(0, TaskPriority.ORDINARY, false);

    private final short number;
    private final TaskPriority priority;
    private final boolean scan;

    TaskType(int number, TaskPriority priority, boolean scan) {
        this.number = (short) number;
        this.priority = priority;
        this.scan = scan;
    }

    public static TaskType ofNumber(int number) {
        return Arrays.stream(values())
                .filter(type -> type.number == number)
                .findFirst()
                .orElse(UNKNOWN);
    }

    public short number() {
        return number;
    }

    public TaskPriority priority() {
        return priority;
    }

    /** Returns whether a task scans a whole drive, bucket or range of blobs, which can take hours. */
    public boolean isScan() {
        return scan;
    }

    /** Returns the name that people read and type, such as {@code reclaim-blob}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
