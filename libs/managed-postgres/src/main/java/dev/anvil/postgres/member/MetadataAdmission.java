package dev.anvil.postgres.member;

import dev.anvil.postgres.member.rpc.CatalogueMovedException;
import dev.anvil.postgres.member.rpc.FailoverClient;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks a cluster whether its included PostgreSQL has connections left for a metadata service on this node.
 *
 * @param address at which other nodes reach this one
 */
public record MetadataAdmission(String address, Supplier<ServiceChannelFactory> channels, Consumer<String> progress) {
    /** The nodes of a cluster may start at the same time. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    /** Returns whether the node is admitted, or empty if the roles stay as they are for this start. */
    public Optional<Boolean> ask(List<HostPort> others) throws InterruptedException {
        long began = System.nanoTime();
        try (FailoverClient failoverClient = new FailoverClient(channels.get())) {
            for (int attempt = 0; System.nanoTime() - began < MAX_WAIT.toNanos(); attempt++) {
                HostPort other = others.get(attempt % others.size());
                try {
                    return Optional.of(
                            failoverClient.enrol(other.toString(), address).admitted());
                } catch (CatalogueMovedException _) {
                    return Optional.empty();
                } catch (StatusRuntimeException e) {
                    if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                        progress.accept("The node at " + other + " does not share its catalogue.");
                        return Optional.empty();
                    }
                    Thread.sleep(RETRY_INTERVAL);
                }
            }
        }
        progress.accept("No node answers at " + others + ", so this one keeps its roles until its next start.");
        return Optional.empty();
    }
}
