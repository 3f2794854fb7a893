@NullMarked
package dev.anvil.metadata.user;

import org.jspecify.annotations.NullMarked;
