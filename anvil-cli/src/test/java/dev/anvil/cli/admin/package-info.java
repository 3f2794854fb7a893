@NullMarked
package dev.anvil.cli.admin;

import org.jspecify.annotations.NullMarked;
