/**
 * The queue of background tasks in the global database, and the relay that fills it from the outbox of a region. Tasks
 * are executed at least once: a task is a hint, and the worker checks the catalogue first.
 *
 * <p>The states of a task are pending → running (leased) → deleted (completed), pending (failed or postponed) or dead
 * letter (failed too often). A running task with an expired lease is leased again like a pending one. Each lease has a
 * higher fencing number, and only the worker with the highest one can change the task. A dead letter needs an
 * operator's decision.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Tasks of a higher priority come first, and no task waits forever (TaskPriorityIT).
 *   <li>The cost of changing a task does not depend on the length of the queue (TaskCostIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.task;

import org.jspecify.annotations.NullMarked;
