/** Tells the operator of findings, by webhook or mail. */
@NullMarked
package dev.anvil.gateway.background.alert;

import org.jspecify.annotations.NullMarked;
