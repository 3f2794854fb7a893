/** The settings that administrators store for all gateways. */
@NullMarked
package dev.anvil.metadata.setting;

import org.jspecify.annotations.NullMarked;
