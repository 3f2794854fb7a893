package dev.anvil.standalone.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.anvil.runtime.setting.HostPort;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A listening socket whose connections a child process accepts: socket activation, as in the "wait" mode of inetd.
 * Connections wait in the kernel's backlog while no child runs, and this process never reads from them.
 */
final class ActivationSocket implements Closeable {
    /** The file from which the child reads {@link Process#getOutputStream}, since its standard input is the socket. */
    static final String CHILD_INPUT = "/proc/self/fd/3";

    private static final String REDIRECTIONS = "exec \"$@\" 3<&0 0<&2 2>&1";

    /** The default of Tomcat. */
    private static final int BACKLOG = 100;

    private static final int STANDARD_ERROR = 2;
    private static final int SOL_SOCKET = 1;
    private static final int SO_ACCEPTCONN = 30;
    private static final int SOCKADDR_IN_BYTES = 16;
    private static final int SOCKADDR_IN6_BYTES = 28;

    private final ServerSocketChannel channel;

    private ActivationSocket(ServerSocketChannel channel) {
        this.channel = channel;
    }

    static ActivationSocket listen(HostPort address) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        try {
            channel.bind(new InetSocketAddress(InetAddress.getByName(address.host()), address.port()), BACKLOG);
            channel.configureBlocking(false);
            return new ActivationSocket(channel);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Returns when a connection waits, without accepting it. */
    void awaitConnection() throws IOException, InterruptedException {
        try (Selector selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_ACCEPT);
            while (selector.select() == 0) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
        }
    }

    /** Closes the waiting connections, whose clients would otherwise wait for a child that cannot start. */
    void rejectWaiting() throws IOException {
        for (int i = 0; i <= BACKLOG; i++) {
            try (SocketChannel waiting = channel.accept()) {
                if (waiting == null) {
                    return;
                }
            }
        }
    }

    /**
     * Starts a child in which {@link System#inheritedChannel} is this socket, and whose errors are part of its output.
     *
     * <p>Java passes only the three standard descriptors on, and two of them are needed for pipes. The socket therefore
     * replaces the standard error of this process while the child is created, and a shell then moves it into place.
     */
    Process start(List<String> command, Map<String, String> environment) throws IOException {
        List<String> redirected = new ArrayList<>(List.of("/bin/sh", "-c", REDIRECTIONS, "sh"));
        redirected.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(redirected).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().clear();
        builder.environment().putAll(environment);
        int socket = descriptor();
        int errors = Libc.DUP.require(STANDARD_ERROR);
        try {
            Libc.DUP2.require(socket, STANDARD_ERROR);
            return builder.start();
        } finally {
            Libc.DUP2.require(errors, STANDARD_ERROR);
            Libc.CLOSE.require(errors);
        }
    }

    /** Java hides the descriptor of a channel, but only one socket can listen at its address. */
    private int descriptor() throws IOException {
        for (String name : Objects.requireNonNullElse(new File("/proc/self/fd").list(), new String[0])) {
            int descriptor = Integer.parseInt(name);
            if (isThisSocket(descriptor)) {
                return descriptor;
            }
        }
        throw new IOException("/proc/self/fd has no socket that listens at " + channel.getLocalAddress());
    }

    private boolean isThisSocket(int descriptor) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment listens = arena.allocate(JAVA_INT);
            MemorySegment listensLength = arena.allocateFrom(JAVA_INT, Integer.BYTES);
            MemorySegment name = arena.allocate(SOCKADDR_IN6_BYTES);
            MemorySegment nameLength = arena.allocateFrom(JAVA_INT, SOCKADDR_IN6_BYTES);
            if (Libc.GETSOCKOPT.call(descriptor, SOL_SOCKET, SO_ACCEPTCONN, listens, listensLength) < 0
                    || listens.get(JAVA_INT, 0) == 0
                    || Libc.GETSOCKNAME.call(descriptor, name, nameLength) < 0) {
                return false;
            }
            // The layouts of sockaddr_in and sockaddr_in6 are in ip(7) and ipv6(7).
            boolean ipv4 = nameLength.get(JAVA_INT, 0) == SOCKADDR_IN_BYTES;
            byte[] host = new byte[ipv4 ? 4 : 16];
            ByteBuffer fields = name.asByteBuffer().get(ipv4 ? 4 : 8, host);
            int port = Short.toUnsignedInt(fields.getShort(2));
            return new InetSocketAddress(InetAddress.getByAddress(host), port).equals(channel.getLocalAddress());
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** A function of the C library that returns a negative number if it fails. */
    private record Libc(String name, MethodHandle handle) {
        static final Libc DUP = find("dup", JAVA_INT);
        static final Libc DUP2 = find("dup2", JAVA_INT, JAVA_INT);
        static final Libc CLOSE = find("close", JAVA_INT);
        static final Libc GETSOCKNAME = find("getsockname", JAVA_INT, ADDRESS, ADDRESS);
        static final Libc GETSOCKOPT = find("getsockopt", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);

        private static Libc find(String name, MemoryLayout... parameters) {
            Linker linker = Linker.nativeLinker();
            MemorySegment function = linker.defaultLookup().findOrThrow(name);
            return new Libc(name, linker.downcallHandle(function, FunctionDescriptor.of(JAVA_INT, parameters)));
        }

        int require(Object... arguments) throws IOException {
            int result = call(arguments);
            if (result < 0) {
                throw new IOException("the system call " + name + " failed with " + List.of(arguments));
            }
            return result;
        }

        int call(Object... arguments) {
            try {
                return (int) handle.invokeWithArguments(arguments);
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalStateException("a native function cannot throw checked exceptions", e);
            }
        }
    }
}
