@NullMarked
package dev.anvil.standalone.server;

import org.jspecify.annotations.NullMarked;
