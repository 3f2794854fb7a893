/**
 * Ends a process that cannot work any more, so that it is restarted.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A process that only collects garbage ends, and an instance that does not answer any more is restarted. One that
 *       answers, with whatever status, is not killed, and a busy one gets five minutes (GarbageCollectionWatchdogTest,
 *       GcOverheadDetectorTest, HangWatchdogScriptTest, DetachIT).
 * </ul>
 */
@NullMarked
package dev.anvil.runtime.watchdog;

import org.jspecify.annotations.NullMarked;
