/** Runs unmodified programs against {@code anvil up}, with the configurations of {@code docs/applications}. */
@NullMarked
package dev.anvil.applications;

import org.jspecify.annotations.NullMarked;
