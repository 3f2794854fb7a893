/**
 * Bucket notifications: the configuration that clients send, and the events that are sent to webhooks. Operators define
 * the webhooks, so that clients cannot make a gateway send requests to any address.
 */
@NullMarked
package dev.anvil.gateway.background.event;

import org.jspecify.annotations.NullMarked;
