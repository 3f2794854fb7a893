@NullMarked
package dev.anvil.gateway.admin;

import org.jspecify.annotations.NullMarked;
