/** Tenants, the owners of buckets and users. */
@NullMarked
package dev.anvil.metadata.tenant;

import org.jspecify.annotations.NullMarked;
