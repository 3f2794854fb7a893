/** The work that the catalogue queues: tasks, events, and versions that are to be replicated. */
@NullMarked
package dev.anvil.catalogue.queue;

import org.jspecify.annotations.NullMarked;
