@NullMarked
package dev.anvil.s3.xml;

import org.jspecify.annotations.NullMarked;
