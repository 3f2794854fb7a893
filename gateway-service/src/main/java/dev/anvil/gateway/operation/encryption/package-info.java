/**
 * Encryption of objects at rest (ADR 8). Data is divided into chunks of 64 KiB, each
 * encrypted with AES-256-GCM and a key that is derived for its blob. Reading a range only decrypts the chunks that it
 * touches, and modified, moved, swapped or truncated data is detected. Keys are stored only in wrapped form.
 */
@NullMarked
package dev.anvil.gateway.operation.encryption;

import org.jspecify.annotations.NullMarked;
