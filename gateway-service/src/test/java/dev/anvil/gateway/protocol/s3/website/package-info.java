@NullMarked
package dev.anvil.gateway.protocol.s3.website;

import org.jspecify.annotations.NullMarked;
