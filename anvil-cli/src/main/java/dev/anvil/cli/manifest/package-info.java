/**
 * {@code anvil apply} and {@code anvil export}. A manifest is a YAML file with buckets, users and policies.
 *
 * <p>Each section reads the store into the same form that the file has: maps, lists and texts. An export prints this
 * form, and a plan compares it with the file.
 */
@NullMarked
package dev.anvil.cli.manifest;

import org.jspecify.annotations.NullMarked;
