/**
 * Verifies the dependencies between modules, the independence of cores, and the use of generated types. The rules are
 * those of docs/ARCHITECTURE.md and CONTRIBUTING.md.
 */
@NullMarked
package dev.anvil.architecture;

import org.jspecify.annotations.NullMarked;
