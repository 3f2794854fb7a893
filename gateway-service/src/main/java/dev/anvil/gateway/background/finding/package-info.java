/** The problems and notices that the console, the commands and the alerts show. */
@NullMarked
package dev.anvil.gateway.background.finding;

import org.jspecify.annotations.NullMarked;
