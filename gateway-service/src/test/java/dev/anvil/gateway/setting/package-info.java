@NullMarked
package dev.anvil.gateway.setting;

import org.jspecify.annotations.NullMarked;
