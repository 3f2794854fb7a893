package dev.anvil.postgres.member;

import dev.anvil.model.FailureMessage;
import io.grpc.Status;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs failed status calls. Gossip reports a node that is down, but not one that runs and refuses the calls, so that
 * is a warning, once until the node answers again. Thread-safe.
 */
final class StatusCallLog {
    private static final Logger LOG = LoggerFactory.getLogger(StatusCallLog.class);

    private final Set<String> refusing = ConcurrentHashMap.newKeySet();

    /** Returns whether the other node runs, but one of the two does not trust the other. */
    static boolean isRefusal(Exception failure) {
        Status status = Status.fromThrowable(failure);
        return status.getCode() == Status.Code.UNAUTHENTICATED
                || Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(cause ->
                                cause instanceof SSLException && !(cause instanceof SslHandshakeTimeoutException));
    }

    void failed(String address, IOException failure) {
        if (isRefusal(failure) && refusing.add(address)) {
            LOG.warn(
                    "Cannot authenticate with another node: {}: {}. Compare ANVIL_CLUSTER_SECRET, the certificates and"
                            + " the clocks of both machines",
                    address,
                    FailureMessage.of(failure));
        } else {
            LOG.debug("A node does not answer a status call: {}: {}", address, failure.getMessage());
        }
    }

    void answered(String address) {
        if (refusing.remove(address)) {
            LOG.info("The authentication with another node works again: {}", address);
        }
    }
}
