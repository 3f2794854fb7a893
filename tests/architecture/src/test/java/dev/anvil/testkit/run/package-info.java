@NullMarked
package dev.anvil.testkit.run;

import org.jspecify.annotations.NullMarked;
