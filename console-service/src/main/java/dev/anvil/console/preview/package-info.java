/**
 * Previews of objects. Their content never runs as a part of the console.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Content of users is never a part of a page of the console: it is shown in sandboxed frames, and htmx inserts
 *       only answers that the console has marked as its pages (ConsoleIT).
 *   <li>The preview of Markdown runs no script, loads nothing and does not block the page (ConsoleIT).
 * </ul>
 */
@NullMarked
package dev.anvil.console.preview;

import org.jspecify.annotations.NullMarked;
