/** Provides the certificate for HTTPS, from files or by ACME, and renews it. */
@NullMarked
package dev.anvil.standalone.https;

import org.jspecify.annotations.NullMarked;
