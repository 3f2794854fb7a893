/**
 * The processes that an instance starts beside PostgreSQL: the console, and a script that kills it if it hangs.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>An instance that was ready is restarted after every crash (SupervisorFileTest).
 *   <li>Nothing that happens in the console stops S3 (ConsoleProcessIT).
 * </ul>
 */
@NullMarked
package dev.anvil.standalone.process;

import org.jspecify.annotations.NullMarked;
