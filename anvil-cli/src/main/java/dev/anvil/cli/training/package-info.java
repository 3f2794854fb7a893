/** The training run that creates the AOT cache, and the server against which it executes commands. */
@NullMarked
package dev.anvil.cli.training;

import org.jspecify.annotations.NullMarked;
