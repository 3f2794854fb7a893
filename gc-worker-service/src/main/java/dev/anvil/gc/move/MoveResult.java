package dev.anvil.gc.move;

/** The result of moving shards of a blob. */
public sealed interface MoveResult {
    /** The catalogue refers to the new shards. */
    record Moved() implements MoveResult {}

    /** The blob was deleted or changed in the meantime. That change is kept. */
    record Changed() implements MoveResult {}

    /** A target drive did not accept its shard. Another one may. */
    record Refused(String reason) implements MoveResult {}

    /** The shards cannot be moved at the moment, whatever the targets are. */
    record Failed(String reason) implements MoveResult {}
}
