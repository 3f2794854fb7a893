/**
 * Tells the operator of findings, by webhook or mail.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A lasting problem reaches each receiver from one gateway, also if the receiver fails for a while or the problem
 *       is an outage of the catalogue. Restarts do not repeat it (AlertChannelTest, AlertStoreIT, AlertsIT).
 *   <li>A stored receiver is told when it is removed or changed, if it can be reached (AlertChannelTest, AlertsIT).
 *   <li>A problem that cannot be checked is not reported as over (AlertChannelTest, FindingCollectorTest).
 *   <li>A stored receiver cannot have a local address, or hold a gateway with an endless answer. The password of a mail
 *       server is sent only over verified TLS (AlertTransportTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.background.alert;

import org.jspecify.annotations.NullMarked;
