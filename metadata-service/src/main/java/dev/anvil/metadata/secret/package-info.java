/**
 * Encryption of secrets at rest with AES-GCM and {@code ANVIL_SECRET_ENCRYPTION_KEY}. Each secret is bound to its owner
 * and contains the id of its key. A process with a key that does not match the database refuses to start.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Tokens and passwords of stored settings are neither listed nor audited, and survive a change of the encryption
 *       key. Variables take precedence over them (NotificationsIT, AdministrationIT, SignInMethodsTest).
 *   <li>Secrets are encrypted at rest and bound to their user. They appear in no log or message, and responses contain
 *       no internal details (SecretEncryptorTest, StartIT, WireIT, DetachIT).
 *   <li>The catalogue stores no entity tag or checksum in plain text (DigestCipherIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.secret;

import org.jspecify.annotations.NullMarked;
