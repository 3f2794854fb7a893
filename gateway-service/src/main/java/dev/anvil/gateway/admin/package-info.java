/**
 * The operations of administrators. {@link AdminServices} lists them with the role that each requires. They build on
 * the protocols, because administrators execute the actions of IAM and store the documents of S3 for any tenant.
 */
@NullMarked
package dev.anvil.gateway.admin;

import org.jspecify.annotations.NullMarked;
