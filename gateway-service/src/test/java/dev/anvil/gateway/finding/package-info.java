/** Tests of the findings. */
@NullMarked
package dev.anvil.gateway.finding;

import org.jspecify.annotations.NullMarked;
