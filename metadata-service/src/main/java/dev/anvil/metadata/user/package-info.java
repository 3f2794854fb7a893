/**
 * Users: people and programs that act for a tenant. A user has a client id, an encrypted secret, and policies that
 * allow actions. Without a policy it may do nothing.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The last enabled administrator cannot be removed, also by concurrent requests (AdministrationIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.user;

import org.jspecify.annotations.NullMarked;
