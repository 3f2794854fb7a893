package dev.anvil.membership.peer;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.runtime.setting.HostPort;

/** A public address that this node announces. */
sealed interface PublicAddress {
    /** Returns the variable with which an operator configures it. */
    default String variable() {
        return switch (this) {
            case Cluster _ -> "PUBLIC_ADDRS";
            case Api _ -> "PUBLIC_GRPC_ADDR";
            case Drives _ -> "ANVIL_NETWORK (--network)";
        };
    }

    /** Returns the text that peers exchange. */
    default String line() {
        return switch (this) {
            case Cluster cluster -> "cluster " + cluster.address();
            case Api api -> "api " + api.address();
            // For the test it does not matter what the address is used for.
            case Drives drives -> "api " + drives.address();
        };
    }

    /** The address of the cluster socket. */
    record Cluster(Multiaddr address) implements PublicAddress {

        @Override
        public String toString() {
            return address.toString();
        }
    }

    /** The address at which clients are served. */
    record Api(HostPort address) implements PublicAddress {

        @Override
        public String toString() {
            return address.toString();
        }
    }

    /** The address at which other nodes reach the drives of this one. */
    record Drives(HostPort address) implements PublicAddress {

        @Override
        public String toString() {
            return "the drives at " + address;
        }
    }

    /** @throws IllegalArgumentException if the text is not a valid address */
    static PublicAddress parse(String line) {
        int space = line.indexOf(' ');
        String kind = space < 0 ? "" : line.substring(0, space);
        String address = line.substring(space + 1);
        return switch (kind) {
            case "cluster" -> new Cluster(Multiaddr.parse(address));
            case "api" -> new Api(HostPort.parse("address", address));
            default -> throw new IllegalArgumentException("invalid address for a reachability check: " + line);
        };
    }
}
