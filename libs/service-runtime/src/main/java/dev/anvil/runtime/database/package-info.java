/** The agreements between the metadata service and the library that manages its PostgreSQL. */
@NullMarked
package dev.anvil.runtime.database;

import org.jspecify.annotations.NullMarked;
