/**
 * Publishes messages to Kafka, NATS JetStream and AMQP. Each {@link dev.anvil.broker.Publisher} wraps the broker's own
 * client, connects only to permitted addresses, and limits what a hostile server can make it hold in memory.
 */
@NullMarked
package dev.anvil.broker;

import org.jspecify.annotations.NullMarked;
