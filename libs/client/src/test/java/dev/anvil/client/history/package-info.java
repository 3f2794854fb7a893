@NullMarked
package dev.anvil.client.history;

import org.jspecify.annotations.NullMarked;
