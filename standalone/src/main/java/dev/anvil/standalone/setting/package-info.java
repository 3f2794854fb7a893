/**
 * The settings of {@code up}, from options and environment variables, validated before anything starts.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The options of a start never drop a drive or undo its removal, and a refused path is not written to
 *       (DriveSelectionTest).
 *   <li>A variable cannot hide the encryption key that a rotation has stored (SecretsTest).
 *   <li>A change of {@code settings.env} keeps the other lines and comments. {@code anvil config} changes nothing if it
 *       refuses a value, and hides secrets (SettingsFileTest, ConfigCommandsTest).
 * </ul>
 */
@NullMarked
package dev.anvil.standalone.setting;

import org.jspecify.annotations.NullMarked;
