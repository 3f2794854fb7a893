/**
 * The IAM API: authorization of callers and validation of policy documents. The metadata service executes the actions.
 */
@NullMarked
package dev.anvil.gateway.protocol.iam;

import org.jspecify.annotations.NullMarked;
