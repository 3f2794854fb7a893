/** Settings that administrators store in the catalogue for all gateways, and that apply without a restart. */
@NullMarked
package dev.anvil.gateway.backend.setting;

import org.jspecify.annotations.NullMarked;
