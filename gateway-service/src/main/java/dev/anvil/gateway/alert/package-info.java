/** Tells the operator of findings, by webhook or mail. */
@NullMarked
package dev.anvil.gateway.alert;

import org.jspecify.annotations.NullMarked;
