/**
 * Bucket notifications: the configuration that clients send, and the events that are sent to webhooks and message
 * brokers. Operators define these targets, so that clients cannot make a gateway send requests to any address.
 */
@NullMarked
package dev.anvil.gateway.background.event;

import org.jspecify.annotations.NullMarked;
