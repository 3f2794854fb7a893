/**
 * Leases tasks from the queue and passes them to their handlers. The lease is extended while the handler works; if a
 * worker crashes, the lease expires and another worker repeats the task. A handler may therefore run twice, even
 * concurrently, and must be idempotent.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>One worker at a time holds a task. After its lease is lost, its results are refused (TaskQueueIT, WorkerTest,
 *       TaskBatchRunnerTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gc.lease;

import org.jspecify.annotations.NullMarked;
