package dev.anvil.broker;

import dev.anvil.runtime.setting.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.apache.hc.client5.http.DnsResolver;

/** The servers of a message broker, and how to sign in to them. */
public record Broker(List<HostPort> servers, boolean tls, String user, String password) {
    /** A server with an address that may be connected to. */
    record Endpoint(HostPort server, InetAddress address) {}

    /** Leaves out the servers whose names do not exist or are refused, and fails if none remains. */
    List<Endpoint> resolve(DnsResolver addresses) throws UnknownHostException {
        List<Endpoint> endpoints = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (HostPort server : servers) {
            try {
                for (InetAddress address : addresses.resolve(server.host())) {
                    endpoints.add(new Endpoint(server, address));
                }
            } catch (UnknownHostException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        if (endpoints.isEmpty()) {
            throw new UnknownHostException(String.join("; ", problems));
        }
        return endpoints;
    }

    /** Does not contain the password. */
    @Override
    public String toString() {
        return servers.toString();
    }
}
