package dev.anvil.gateway.protocol.http.server;

/**
 * If this bean exists, programs on the same machine may connect without TLS. The console and the commands of a node
 * must work whatever the state of its certificate is. It is not a property, because a variable could then set it.
 */
public record LocalPlaintext() {}
