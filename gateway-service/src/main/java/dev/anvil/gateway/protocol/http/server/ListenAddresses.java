package dev.anvil.gateway.protocol.http.server;

import dev.anvil.runtime.setting.HostPort;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * The listen addresses: that of the S3 port, and {@code host:port} of the port that S3 and gRPC share.
 *
 * @param admin a second shared port, to which administration is restricted
 */
public record ListenAddresses(InetSocketAddress s3, String api, Optional<HostPort> admin) {
    /** The port decides, and not the address of the client, because a proxy on this machine would look local. */
    public boolean offersAdministrationOn(int port) {
        return admin.isEmpty() || admin.get().port() == port;
    }
}
