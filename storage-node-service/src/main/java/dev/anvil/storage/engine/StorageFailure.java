package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;

/** The reasons why a drive cannot do what was requested. A sealed hierarchy, so that callers can switch over it. */
public abstract sealed class StorageFailure extends RuntimeException {
    private StorageFailure(String message) {
        super(message);
    }

    private StorageFailure(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the message, which is never null. */
    public String message() {
        return String.valueOf(getMessage());
    }

    /** The drive has no such sealed shard. */
    public static final class ShardNotFound extends StorageFailure {
        ShardNotFound(ShardId shard) {
            super("no sealed shard " + shard);
        }
    }

    /** The stored bytes differ from those that were written. */
    public static final class ShardCorrupt extends StorageFailure {
        ShardCorrupt(String drive, ShardId shard, String file, long offset, String what) {
            super("shard " + shard + " is corrupt on drive " + drive + " in " + file + " at offset " + offset + ": "
                    + what);
        }

        ShardCorrupt(String drive, ShardId shard, int stripe) {
            super("shard " + shard + " is corrupt on drive " + drive + ": unit " + stripe + " is missing");
        }
    }

    /** The request violates the protocol: a unit out of order, a seal that does not match, a range beyond the end. */
    public static final class ShardRefused extends StorageFailure {
        ShardRefused(ShardId shard, String reason) {
            super("shard " + shard + ": " + reason);
        }
    }

    /** The shard is not open: it was never started, was aborted, or exceeded the idle limit. */
    public static final class ShardNotOpen extends StorageFailure {
        ShardNotOpen(ShardId shard) {
            super("shard " + shard + " is not open: it was never created, was aborted, or was idle for too long");
        }
    }

    /** The received bytes of a unit do not match the checksum of the sender. */
    public static final class UnitCorrupt extends StorageFailure {
        UnitCorrupt(ShardId shard, int stripe) {
            super("unit " + stripe + " of shard " + shard
                    + " was damaged during the transfer: its checksum does not match");
        }
    }

    /** The drive is overloaded or hangs. The writer should use another drive or try again later. */
    public static final class DriveBusy extends StorageFailure {
        DriveBusy(String message) {
            super(message);
        }
    }

    /** Only the reserve for deletions and compaction is left. Reads still work. */
    public static final class DriveFull extends StorageFailure {
        DriveFull(String message) {
            super(message);
        }
    }

    /** An I/O error has occurred. The drive accepts no writes until it is reopened. */
    public static final class DriveFailed extends StorageFailure {
        DriveFailed(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** The drive belongs to another catalogue than that of the caller. */
    public static final class DriveForeign extends StorageFailure {
        DriveForeign(String message) {
            super(message);
        }
    }

    /**
     * The epoch of the caller's catalogue is lower than one that the drive has seen, so the catalogue was restored from
     * a backup.
     */
    public static final class CatalogueRolledBack extends StorageFailure {
        CatalogueRolledBack(String message) {
            super(message);
        }
    }

    /** The content of the drive cannot be served: it belongs to another node, has another format, or is damaged. */
    public static sealed class DriveRefused extends StorageFailure {
        public DriveRefused(String message) {
            super(message);
        }
    }

    /** The drive is intact, but it needs another version of Anvil. */
    public static final class FormatRefused extends DriveRefused {
        FormatRefused(String message) {
            super(message);
        }
    }
}
