/** The parts of an HTTP request: method, headers and parameters, independent of the servlet API. */
@NullMarked
package dev.anvil.s3.http;

import org.jspecify.annotations.NullMarked;
