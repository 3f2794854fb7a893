package dev.anvil.runtime.channel;

import dev.anvil.runtime.setting.HostPort;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Resolves to a list of addresses, which may change. Host names are looked up again at each refresh. */
final class AddressListResolver extends NameResolver {
    private final Supplier<List<HostPort>> addresses;
    private final Args args;
    private @Nullable Listener2 listener;
    private SynchronizationContext.@Nullable ScheduledHandle timer;
    private List<HostPort> resolving = List.of();

    private AddressListResolver(Supplier<List<HostPort>> addresses, Args args) {
        this.addresses = addresses;
        this.args = args;
    }

    @Override
    public String getServiceAuthority() {
        return "anvil";
    }

    @Override
    public void start(Listener2 newListener) {
        listener = newListener;
        refresh();
        timer = args.getSynchronizationContext()
                .scheduleWithFixedDelay(
                        this::refreshIfChanged, 1, 1, TimeUnit.SECONDS, args.getScheduledExecutorService());
    }

    private void refreshIfChanged() {
        if (!addresses.get().equals(resolving)) {
            refresh();
        }
    }

    @Override
    public void refresh() {
        Listener2 current = listener;
        if (current != null) {
            List<HostPort> wanted = addresses.get();
            resolving = wanted;
            // Name resolution blocks, and the thread of the channel must not be blocked.
            Thread.startVirtualThread(() -> {
                ResolutionResult result = resolve(wanted);
                args.getSynchronizationContext().execute(() -> {
                    if (wanted.equals(resolving)) {
                        Status _ = current.onResult2(result);
                    }
                });
            });
        }
    }

    private static ResolutionResult resolve(List<HostPort> addresses) {
        List<EquivalentAddressGroup> groups = new ArrayList<>();
        for (HostPort address : addresses) {
            try {
                for (InetAddress ip : InetAddress.getAllByName(address.host())) {
                    groups.add(new EquivalentAddressGroup(new InetSocketAddress(ip, address.port())));
                }
            } catch (UnknownHostException _) {
                // If one of several names cannot be resolved, the others are used.
                continue;
            }
        }
        return ResolutionResult.newBuilder()
                .setAddressesOrError(
                        groups.isEmpty()
                                ? StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(
                                        "cannot resolve any address of " + addresses))
                                : StatusOr.fromValue(groups.stream().distinct().toList()))
                .build();
    }

    @Override
    public void shutdown() {
        listener = null;
        if (timer != null) {
            timer.cancel();
        }
    }

    /** The factory of one channel, since it contains the channel's addresses. */
    static final class Factory extends NameResolver.Factory {
        private final Supplier<List<HostPort>> addresses;

        Factory(Supplier<List<HostPort>> addresses) {
            this.addresses = addresses;
        }

        @Override
        public NameResolver newNameResolver(URI target, Args args) {
            return new AddressListResolver(addresses, args);
        }

        @Override
        public String getDefaultScheme() {
            return "anvil";
        }
    }
}
