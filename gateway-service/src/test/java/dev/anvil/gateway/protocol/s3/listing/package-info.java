@NullMarked
package dev.anvil.gateway.protocol.s3.listing;

import org.jspecify.annotations.NullMarked;
