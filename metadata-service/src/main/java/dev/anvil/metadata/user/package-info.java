/**
 * Users: people and programs that act for a tenant. A user has a client id, an encrypted secret, and policies that
 * allow actions. Without a policy it may do nothing.
 */
@NullMarked
package dev.anvil.metadata.user;

import org.jspecify.annotations.NullMarked;
