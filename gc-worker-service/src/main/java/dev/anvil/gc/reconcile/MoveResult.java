package dev.anvil.gc.reconcile;

/** The result of moving shards of a blob. */
sealed interface MoveResult {
    /** The catalogue refers to the new shards. */
    record Moved() implements MoveResult {}

    /** The blob was deleted or changed in the meantime. That change is kept. */
    record Changed() implements MoveResult {}

    /** Not all shards have reached their target drives. */
    record Failed(String reason) implements MoveResult {}
}
