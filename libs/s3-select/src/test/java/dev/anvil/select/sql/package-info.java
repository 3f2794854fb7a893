@NullMarked
package dev.anvil.select.sql;

import org.jspecify.annotations.NullMarked;
