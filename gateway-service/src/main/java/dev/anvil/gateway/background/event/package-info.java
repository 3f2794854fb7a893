/**
 * Bucket notifications: the configuration that clients send, and the events that are sent to webhooks and message
 * brokers. Operators define these targets, so that clients cannot make a gateway send requests to any address.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A target of notifications gets each event at least once, and those of a key in order. An event is skipped only
 *       if it is listed as refused or counted as expired (SubscriptionStoreIT, EventSenderIT, NotificationsIT,
 *       BrokersIT).
 *   <li>A target that fails neither delays nor repeats the events of another one (SubscriptionStoreIT, BrokersIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.background.event;

import org.jspecify.annotations.NullMarked;
