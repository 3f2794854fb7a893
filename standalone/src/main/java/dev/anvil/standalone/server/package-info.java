/** The wiring of an instance: its parts and background tasks as beans, and the steps of its start. */
@NullMarked
package dev.anvil.standalone.server;

import org.jspecify.annotations.NullMarked;
