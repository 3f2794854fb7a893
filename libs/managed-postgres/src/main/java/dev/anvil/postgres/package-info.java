/** The options and interfaces that a server gives to this library. The README of the module lists the entry points. */
@NullMarked
package dev.anvil.postgres;

import org.jspecify.annotations.NullMarked;
