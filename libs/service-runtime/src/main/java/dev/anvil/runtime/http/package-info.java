/** What the HTTP ports of several services share: trusted proxies, malformed requests and inherited sockets. */
@NullMarked
package dev.anvil.runtime.http;

import org.jspecify.annotations.NullMarked;
