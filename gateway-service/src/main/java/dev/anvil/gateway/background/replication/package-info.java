/**
 * Copies versions to other S3 stores, if the bucket is replicated. The metadata service records which versions are
 * still to be copied; gateways lease them, because they can read and decrypt objects.
 */
@NullMarked
package dev.anvil.gateway.background.replication;

import org.jspecify.annotations.NullMarked;
