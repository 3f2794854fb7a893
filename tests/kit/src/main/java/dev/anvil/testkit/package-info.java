/** What the tests of all modules share. It uses no classes of Anvil. CONTRIBUTING.md describes how tests use it. */
@NullMarked
package dev.anvil.testkit;

import org.jspecify.annotations.NullMarked;
