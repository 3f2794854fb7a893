/**
 * The identities of accounts: users, groups and roles, their access keys, and the policies that apply to them.
 */
@NullMarked
package dev.anvil.metadata.identity;

import org.jspecify.annotations.NullMarked;
