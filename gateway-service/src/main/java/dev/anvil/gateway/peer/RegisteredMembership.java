package dev.anvil.gateway.peer;

import dev.anvil.gateway.background.finding.StoreFacts;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.membership.v1.MembershipServiceGrpc.MembershipServiceBlockingStub;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls the membership process that this gateway is registered with, which changes when that process fails. */
public final class RegisteredMembership implements AutoCloseable {
    private final Supplier<Optional<HostPort>> membershipAddress;
    private final Function<HostPort, ManagedChannel> openChannel;
    private @Nullable HostPort connectedAddress;
    private @Nullable ManagedChannel membershipChannel;

    public RegisteredMembership(
            Supplier<Optional<HostPort>> membershipAddress, Function<HostPort, ManagedChannel> openChannel) {
        this.membershipAddress = membershipAddress;
        this.openChannel = openChannel;
    }

    public MembershipServiceBlockingStub client() {
        HostPort address = membershipAddress
                .get()
                .orElseThrow(() -> new ServiceFailure(
                        ServiceFailure.Kind.UNAVAILABLE,
                        StoreFacts.NO_MEMBERSHIP,
                        "this gateway is not registered with a membership service"));
        return MembershipServiceGrpc.newBlockingStub(membershipChannel(address));
    }

    private synchronized Channel membershipChannel(HostPort address) {
        ManagedChannel channel = membershipChannel;
        if (channel == null || !address.equals(connectedAddress)) {
            close();
            channel = openChannel.apply(address);
            membershipChannel = channel;
            connectedAddress = address;
        }
        return channel;
    }

    @Override
    public synchronized void close() {
        if (membershipChannel != null) {
            membershipChannel.shutdown();
            membershipChannel = null;
        }
    }
}
