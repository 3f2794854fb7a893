/**
 * The SQL dialect of S3 Select: parser and evaluation. An expression is parsed to a {@link
 * dev.anvil.select.sql.Query}, which is then applied to one {@link dev.anvil.select.sql.Row}
 * after the other.
 */
@NullMarked
package dev.anvil.select.sql;

import org.jspecify.annotations.NullMarked;
