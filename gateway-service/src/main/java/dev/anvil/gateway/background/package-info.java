/** Work that runs without a request, and the reports about the store. */
@NullMarked
package dev.anvil.gateway.background;

import org.jspecify.annotations.NullMarked;
