@NullMarked
package dev.anvil.gateway.protocol.s3.select;

import org.jspecify.annotations.NullMarked;
