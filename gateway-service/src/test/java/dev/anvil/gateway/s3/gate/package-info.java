@NullMarked
package dev.anvil.gateway.s3.gate;

import org.jspecify.annotations.NullMarked;
