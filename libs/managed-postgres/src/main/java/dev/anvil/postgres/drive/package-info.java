/**
 * Copies of the catalogue on the drives: standbys of the included PostgreSQL, and the recovery from them (ADR 36).
 *
 * <p>Always: every acknowledged commit is on as many of the standbys as the {@code RecoveryRecord} in force says.
 */
@NullMarked
package dev.anvil.postgres.drive;

import org.jspecify.annotations.NullMarked;
