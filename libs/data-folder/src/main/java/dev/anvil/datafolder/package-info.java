/** The files in the data folder of an instance, written by {@code up} and read by commands. */
@NullMarked
package dev.anvil.datafolder;

import org.jspecify.annotations.NullMarked;
