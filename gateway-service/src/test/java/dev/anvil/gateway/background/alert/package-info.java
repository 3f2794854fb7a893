/** Tests of the alerts. */
@NullMarked
package dev.anvil.gateway.background.alert;

import org.jspecify.annotations.NullMarked;
