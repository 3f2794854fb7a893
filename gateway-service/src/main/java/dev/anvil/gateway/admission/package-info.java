/**
 * Admission of requests: the rate of each app, and the number and speed of concurrent transfers. Each gateway counts
 * separately.
 */
@NullMarked
package dev.anvil.gateway.admission;

import org.jspecify.annotations.NullMarked;
