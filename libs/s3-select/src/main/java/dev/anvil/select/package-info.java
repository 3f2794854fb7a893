/**
 * S3 Select: reads CSV and JSON, applies a query, and writes the results as an event stream. The entry points are
 * {@link dev.anvil.select.SelectRequest} and {@link dev.anvil.select.SelectExecution}.
 */
@NullMarked
package dev.anvil.select;

import org.jspecify.annotations.NullMarked;
