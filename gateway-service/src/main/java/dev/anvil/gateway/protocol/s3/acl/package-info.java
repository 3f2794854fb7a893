/** Access control lists in headers, requests and responses. */
@NullMarked
package dev.anvil.gateway.protocol.s3.acl;

import org.jspecify.annotations.NullMarked;
