/**
 * Provides the certificate for HTTPS, from files or by ACME, and renews it.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A node replaces its certificate only with a valid one that matches its key, and a failed renewal prevents no
 *       restart (CertificateFilesTest, AcmeIT).
 * </ul>
 */
@NullMarked
package dev.anvil.standalone.https;

import org.jspecify.annotations.NullMarked;
