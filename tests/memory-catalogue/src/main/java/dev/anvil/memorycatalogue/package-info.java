/**
 * The catalogue of objects and uploads in memory. {@code CatalogueContract}, in the tests of the metadata service,
 * holds it to the behaviour of the real one. It has no history, does not check the age of ids or the number of shards,
 * and forgets a blob as soon as no version refers to it.
 */
@NullMarked
package dev.anvil.memorycatalogue;

import org.jspecify.annotations.NullMarked;
