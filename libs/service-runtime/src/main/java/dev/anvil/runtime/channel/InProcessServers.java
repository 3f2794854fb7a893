package dev.anvil.runtime.channel;

import dev.anvil.runtime.setting.HostPort;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The gRPC servers of this process by address. If several services run in one process, they call each other without a
 * socket.
 */
public final class InProcessServers {
    private static final Set<String> WILDCARD_ADDRESSES = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    /**
     * @param name the name of the in-process server with the same services
     * @param unaryMethods those that may run on the thread of the caller, by their full names
     * @param streamingMethods those with a stream of responses, by their full names. An address can be added before
     * its server has started, so they may appear later
     */
    record Server(
            String host,
            String name,
            Map<String, ServerMethodDefinition<?, ?>> unaryMethods,
            Map<String, ServerMethodDefinition<?, ?>> streamingMethods) {}

    private final Map<HostPort, Supplier<List<HostPort>>> aliases = new ConcurrentHashMap<>();
    private final Map<Integer, Server> byPort = new ConcurrentHashMap<>();
    private final Map<String, Map<String, ServerMethodDefinition<?, ?>>> streamingMethodsByServer =
            new ConcurrentHashMap<>();

    /**
     * @param address the address that the server is bound to
     * @param name the name of the in-process server with the same services
     * @param onCallingThread whether the unary methods of the services may run on the thread of the caller
     */
    public void add(HostPort address, String name, List<ServerServiceDefinition> services, boolean onCallingThread) {
        var streamingMethods = streamingMethodsByServer.computeIfAbsent(name, _ -> new ConcurrentHashMap<>());
        streamingMethods.putAll(methods(services, MethodType.SERVER_STREAMING));
        byPort.put(
                address.port(),
                new Server(
                        address.host(),
                        name,
                        onCallingThread ? methods(services, MethodType.UNARY) : Map.of(),
                        streamingMethods));
    }

    private static Map<String, ServerMethodDefinition<?, ?>> methods(
            List<ServerServiceDefinition> services, MethodType type) {
        return services.stream()
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getMethodDescriptor().getType() == type)
                .collect(Collectors.toUnmodifiableMap(
                        method -> method.getMethodDescriptor().getFullMethodName(), method -> method));
    }

    /** Lets an address stand for a service that this process lacks, and that runs on changing nodes. */
    public void addAlias(HostPort alias, Supplier<List<HostPort>> current) {
        aliases.put(alias, current);
    }

    Optional<Supplier<List<HostPort>>> findAlias(HostPort address) {
        return Optional.ofNullable(aliases.get(address));
    }

    Optional<Server> find(HostPort address) {
        return Optional.ofNullable(byPort.get(address.port()))
                .filter(server -> server.host().equals(address.host())
                        || WILDCARD_ADDRESSES.contains(server.host()) && isLocalAddress(address.host()));
    }

    /** A server that is bound to a wildcard is reachable at every address of this machine. */
    private static boolean isLocalAddress(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (UnknownHostException | SocketException _) {
            return false;
        }
    }
}
