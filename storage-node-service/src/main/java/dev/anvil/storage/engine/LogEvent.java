package dev.anvil.storage.engine;

import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;

/** The input of the index. Events are applied in the order of the log, and only when their records are durable. */
sealed interface LogEvent {
    record SegmentBegun(Segment segment) implements LogEvent {}

    record RecordAppended(Segment segment, SegmentEntry entry) implements LogEvent {}
}
