/** What gateways share to send each alert once. */
@NullMarked
package dev.anvil.metadata.alert;

import org.jspecify.annotations.NullMarked;
