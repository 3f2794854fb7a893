@NullMarked
package dev.anvil.gateway.background.event;

import org.jspecify.annotations.NullMarked;
