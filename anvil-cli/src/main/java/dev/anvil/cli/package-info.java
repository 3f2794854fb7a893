/**
 * The {@code anvil} command. Its subcommands call a gateway by gRPC or read the data folder of a local instance. It
 * does not use Spring, so that commands start quickly.
 *
 * <p>The exit codes are stable: 0 success, 1 failure, 2 invalid usage, 3 a check has found a problem.
 */
@NullMarked
package dev.anvil.cli;

import org.jspecify.annotations.NullMarked;
