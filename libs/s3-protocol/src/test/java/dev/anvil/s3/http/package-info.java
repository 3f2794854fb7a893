@NullMarked
package dev.anvil.s3.http;

import org.jspecify.annotations.NullMarked;
