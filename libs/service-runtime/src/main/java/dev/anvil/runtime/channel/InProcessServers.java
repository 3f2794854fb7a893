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
     */
    record Server(String host, String name, Map<String, ServerMethodDefinition<?, ?>> unaryMethods) {}

    private final Map<HostPort, Supplier<List<HostPort>>> aliases = new ConcurrentHashMap<>();
    private final Map<Integer, Server> byPort = new ConcurrentHashMap<>();
    private final Map<String, LocalShards> shardsByServer = new ConcurrentHashMap<>();

    /**
     * @param address the address that the server is bound to
     * @param name the name of the in-process server with the same services
     * @param onCallingThread whether the unary methods of the services may run on the thread of the caller
     */
    public void add(HostPort address, String name, List<ServerServiceDefinition> services, boolean onCallingThread) {
        byPort.put(
                address.port(), new Server(address.host(), name, onCallingThread ? unaryMethods(services) : Map.of()));
    }

    /** Adds the drives of the in-process server with this name. Its addresses may be known before it has started. */
    public void addShards(String name, LocalShards shards) {
        shardsByServer.put(name, shards);
    }

    /** Returns a supplier that is empty until a storage node of this process serves the address. */
    Supplier<Optional<LocalShards>> shardsAt(HostPort address) {
        Optional<String> name = find(address).map(Server::name);
        return () -> name.map(shardsByServer::get);
    }

    private static Map<String, ServerMethodDefinition<?, ?>> unaryMethods(List<ServerServiceDefinition> services) {
        return services.stream()
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getMethodDescriptor().getType() == MethodType.UNARY)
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
