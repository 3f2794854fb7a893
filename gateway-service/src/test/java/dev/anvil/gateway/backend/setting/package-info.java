@NullMarked
package dev.anvil.gateway.backend.setting;

import org.jspecify.annotations.NullMarked;
