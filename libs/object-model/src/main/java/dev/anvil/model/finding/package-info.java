/** What an operator should know about the store. */
@NullMarked
package dev.anvil.model.finding;

import org.jspecify.annotations.NullMarked;
