/**
 * Memory limits of the JVM.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The memory for requests and for PostgreSQL follows the machine, its container or {@code ANVIL_MEMORY}
 *       (MachineBudgetTest, ServerSizingTest).
 *   <li>The memory that clients can use belongs to accounts, whose sum fits into the memory of the JVM. Otherwise
 *       services do not start (MemoryBudgetTest, ConventionsTest).
 * </ul>
 */
@NullMarked
package dev.anvil.runtime.memory;

import org.jspecify.annotations.NullMarked;
