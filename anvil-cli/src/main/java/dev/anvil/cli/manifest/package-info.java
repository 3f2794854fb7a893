/**
 * {@code anvil apply} and {@code anvil export}. A manifest is a YAML file with buckets, users and policies.
 *
 * <p>Each section reads the store into the same form that the file has: maps, lists and texts. An export prints this
 * form, and a plan compares it with the file.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>{@code anvil apply} changes nothing if the file has a mistake. It deletes no bucket and no super-admin, and its
 *       caller remains a super-admin with a working key (ApplyIT).
 *   <li>A manifest reads only the variables and files that its caller allows (AccessLimitsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.cli.manifest;

import org.jspecify.annotations.NullMarked;
