@NullMarked
package dev.anvil.testcontainers;

import org.jspecify.annotations.NullMarked;
