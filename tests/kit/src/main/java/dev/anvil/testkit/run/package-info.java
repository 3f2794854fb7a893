/**
 * The command {@code anvil test}: it selects tests, lets Maven run them, and prints the verdict. The script starts it
 * from its sources before anything is built, so it may use only the JDK. The exception is {@link
 * dev.anvil.testkit.run.ResultRecorder}, which runs beside the tests.
 */
@NullMarked
package dev.anvil.testkit.run;

import org.jspecify.annotations.NullMarked;
