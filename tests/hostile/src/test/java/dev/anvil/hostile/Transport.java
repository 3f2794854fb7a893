package dev.anvil.hostile;

import java.net.URI;

/** Whether an attacked suite has certificates. Its management port never uses TLS. */
enum Transport {
    PLAIN("http://"),
    TLS("https://");

    private final String prefix;

    Transport(String prefix) {
        this.prefix = prefix;
    }

    URI uri(String authority) {
        return URI.create(prefix + authority);
    }
}
