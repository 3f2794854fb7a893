/**
 * The uses of the JDK's cryptography that several modules share. Every JDK has these algorithms.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A cipher changes no memory outside of the bytes that it was given, so a corrupt TLS record ends only its own
 *       connection (SlicingGcmProviderTest, TlsIT, HostileClientsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.model.crypto;

import org.jspecify.annotations.NullMarked;
