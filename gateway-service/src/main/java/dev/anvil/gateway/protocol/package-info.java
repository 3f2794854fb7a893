/** The APIs that clients speak. They translate requests and responses. */
@NullMarked
package dev.anvil.gateway.protocol;

import org.jspecify.annotations.NullMarked;
