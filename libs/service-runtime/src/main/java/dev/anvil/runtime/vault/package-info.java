/**
 * Keys that OpenBao or Vault protects.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A key is replaced by its wrapped form only after the vault has unwrapped it. An outage of the vault changes no
 *       object (VaultIT).
 * </ul>
 */
@NullMarked
package dev.anvil.runtime.vault;

import org.jspecify.annotations.NullMarked;
