@NullMarked
package dev.anvil.metadata.iam;

import org.jspecify.annotations.NullMarked;
