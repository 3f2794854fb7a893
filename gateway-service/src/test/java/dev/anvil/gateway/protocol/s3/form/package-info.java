@NullMarked
package dev.anvil.gateway.protocol.s3.form;

import org.jspecify.annotations.NullMarked;
