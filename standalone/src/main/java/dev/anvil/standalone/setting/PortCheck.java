package dev.anvil.standalone.setting;

import dev.anvil.runtime.port.PortBinding;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks ports before anything starts, so that the error message names the option instead of containing a stack trace.
 */
public final class PortCheck {
    /** Linux keeps the port of a closed connection for a minute (TIME_WAIT). */
    private static final long CLOSED_CONNECTION_NANOS = TimeUnit.SECONDS.toNanos(70);

    private static final int RETRY_MILLIS = 250;

    private PortCheck() {}

    /**
     * Returns the address, with a free port if the port is 0. Waits for a port that only an outgoing connection of
     * another program has used: the default port of the API is in the range from which Linux chooses theirs.
     *
     * @param progress receives a message if it has to wait
     */
    static HostPort free(String option, HostPort requested, Consumer<String> progress) {
        long end = System.nanoTime() + CLOSED_CONNECTION_NANOS;
        for (boolean first = true; ; first = false) {
            try {
                return PortBinding.bind(requested);
            } catch (UnknownHostException _) {
                throw new InvalidSettingException(
                        option, requested.toString(), "unknown host: give an address of this machine");
            } catch (IOException e) {
                if (!isInUse(e) || isListening(requested) || System.nanoTime() > end) {
                    throw cannotListen(option, requested, e);
                }
                if (first) {
                    progress.accept("waiting up to a minute for port " + requested.port()
                            + ", which an outgoing connection has used; " + option
                            + " HOST:PORT chooses another, and net.ipv4.ip_local_reserved_ports prevents it");
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
            }
        }
    }

    private static boolean isInUse(IOException problem) {
        return String.valueOf(problem.getMessage()).contains("in use");
    }

    /** A listener at any address of the machine occupies the port for the wildcard address. */
    private static boolean isListening(HostPort address) {
        try {
            InetAddress host = InetAddress.getByName(address.host());
            Stream<InetAddress> hosts = host.isAnyLocalAddress()
                    ? NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                    : Stream.of(host);
            return hosts.anyMatch(each -> accepts(new InetSocketAddress(each, address.port())));
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean accepts(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, RETRY_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Does the same for a UDP socket. If the port was not set explicitly and is taken, another one is used. */
    static QuicMultiaddr free(String option, QuicMultiaddr requested, boolean explicit) {
        HostPort address = new HostPort(requested.host(), requested.port());
        try (DatagramSocket socket =
                new DatagramSocket(new InetSocketAddress(InetAddress.getByName(requested.host()), requested.port()))) {
            return requested.withPort(socket.getLocalPort());
        } catch (UnknownHostException _) {
            throw new InvalidSettingException(
                    option, requested.toString(), "unknown host: give an address of this machine");
        } catch (IOException e) {
            if (!explicit && requested.port() != 0) {
                return free(option, requested.withPort(0), true);
            }
            if (String.valueOf(e.getMessage()).contains("in use")) {
                throw new InvalidSettingException(
                        option,
                        requested.toString(),
                        "UDP port " + requested.port() + " is already in use: choose another with " + option
                                + " MULTIADDR, or stop the process that uses it");
            }
            throw cannotListen(option, address, e);
        }
    }

    private static InvalidSettingException cannotListen(String option, HostPort requested, IOException problem) {
        String message = String.valueOf(problem.getMessage());
        if (message.contains("in use")) {
            return new InvalidSettingException(
                    option,
                    requested.toString(),
                    "port " + requested.port() + " is already in use: choose another with " + option
                            + " HOST:PORT, or stop the process that uses it");
        }
        if (message.contains("Permission denied")) {
            return new InvalidSettingException(
                    option,
                    requested.toString(),
                    "only root can listen on port " + requested.port()
                            + ": choose a port above 1023, or run `sysctl net.ipv4.ip_unprivileged_port_start="
                            + requested.port() + "`");
        }
        return new InvalidSettingException(
                option,
                requested.toString(),
                "cannot listen on this address (" + message + "): give an address of this machine");
    }
}
