/**
 * Admission of requests: the rate of each user, the number and speed of concurrent transfers, and quotas. Each gateway
 * counts separately.
 */
@NullMarked
package dev.anvil.gateway.security.admission;

import org.jspecify.annotations.NullMarked;
