/** The Security Token Service: temporary credentials for users and roles. */
@NullMarked
package dev.anvil.gateway.protocol.sts;

import org.jspecify.annotations.NullMarked;
