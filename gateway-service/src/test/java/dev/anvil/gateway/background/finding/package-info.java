/** Tests of the findings. */
@NullMarked
package dev.anvil.gateway.background.finding;

import org.jspecify.annotations.NullMarked;
