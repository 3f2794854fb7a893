/** Notifications with real message brokers. */
@NullMarked
package dev.anvil.brokers;

import org.jspecify.annotations.NullMarked;
