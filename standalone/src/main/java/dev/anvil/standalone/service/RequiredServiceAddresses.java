package dev.anvil.standalone.service;

import dev.anvil.runtime.setting.HostPort;
import java.util.List;

/**
 * The addresses of the services that a service needs.
 *
 * @param host the host id that all services of this process share
 */
record RequiredServiceAddresses(List<HostPort> membership, List<HostPort> metadata, String host) {
    RequiredServiceAddresses {
        membership = List.copyOf(membership);
        metadata = List.copyOf(metadata);
    }
}
