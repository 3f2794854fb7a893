/** Keys that OpenBao or Vault protects. */
@NullMarked
package dev.anvil.runtime.vault;

import org.jspecify.annotations.NullMarked;
