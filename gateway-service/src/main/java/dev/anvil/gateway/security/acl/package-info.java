/**
 * Access control lists: the permissions on a bucket or object. Whether they are applied at all is decided in
 * {@code auth}. A resource without a list belongs to the bucket's owner and is private.
 */
@NullMarked
package dev.anvil.gateway.security.acl;

import org.jspecify.annotations.NullMarked;
