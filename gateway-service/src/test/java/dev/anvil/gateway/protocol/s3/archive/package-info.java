@NullMarked
package dev.anvil.gateway.protocol.s3.archive;

import org.jspecify.annotations.NullMarked;
