/**
 * Server access logging: requests for a bucket are recorded as objects in another bucket. The records are collected in
 * memory and stored every few minutes, so some are lost if a gateway crashes.
 */
@NullMarked
package dev.anvil.gateway.protocol.s3.logging;

import org.jspecify.annotations.NullMarked;
