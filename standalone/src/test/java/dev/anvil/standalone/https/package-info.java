@NullMarked
package dev.anvil.standalone.https;

import org.jspecify.annotations.NullMarked;
