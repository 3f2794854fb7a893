/** What the command palette finds by name. */
@NullMarked
package dev.anvil.console.search;

import org.jspecify.annotations.NullMarked;
