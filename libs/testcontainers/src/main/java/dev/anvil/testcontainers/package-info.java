/** Starts Anvil in a container for tests, in place of MinIO or LocalStack. */
@NullMarked
package dev.anvil.testcontainers;

import org.jspecify.annotations.NullMarked;
