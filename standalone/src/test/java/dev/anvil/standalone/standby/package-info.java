@NullMarked
package dev.anvil.standalone.standby;

import org.jspecify.annotations.NullMarked;
