/** Administration of the whole installation: its first administrator, and the settings of all gateways. */
@NullMarked
package dev.anvil.metadata.admin;

import org.jspecify.annotations.NullMarked;
