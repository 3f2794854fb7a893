@NullMarked
package dev.anvil.gateway.s3.archive;

import org.jspecify.annotations.NullMarked;
