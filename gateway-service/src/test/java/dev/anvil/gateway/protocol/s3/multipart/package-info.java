@NullMarked
package dev.anvil.gateway.protocol.s3.multipart;

import org.jspecify.annotations.NullMarked;
