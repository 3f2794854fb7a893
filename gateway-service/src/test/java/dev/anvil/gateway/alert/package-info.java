/** Tests of the alerts. */
@NullMarked
package dev.anvil.gateway.alert;

import org.jspecify.annotations.NullMarked;
