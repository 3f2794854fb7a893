/** The server against which the training run executes commands. */
@NullMarked
package dev.anvil.cli.rpc;

import org.jspecify.annotations.NullMarked;
