package dev.anvil.postgres;

import dev.anvil.runtime.channel.ServiceChannelFactory;
import io.grpc.BindableService;
import java.util.Optional;

/** The connections of this node with other nodes. */
public interface DatabaseNetwork {
    /** Returns the address at which other nodes reach this one, or empty outside of a network. */
    Optional<String> address();

    ServiceChannelFactory channels();

    /**
     * Offers a service to other nodes.
     *
     * @param urgentMethod the full name of a method whose calls must not wait behind other work
     * @param relayMethod the full name of a method whose callbacks only pass messages on, and never block
     */
    void serve(BindableService service, String urgentMethod, String relayMethod);
}
