package dev.anvil.gateway.protocol.grpc;

import dev.anvil.gateway.protocol.http.ClientAddressResolver;
import dev.anvil.gateway.security.auth.ConnectionConditionKeys;
import dev.anvil.policy.ConditionContext;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The condition keys that describe a gRPC call, with the same values as for S3 requests. */
public record GrpcCallConditionKeys(ConnectionConditionKeys connection, List<String> userAgent)
        implements ConditionContext {
    public GrpcCallConditionKeys {
        userAgent = List.copyOf(userAgent);
    }

    public static GrpcCallConditionKeys of(
            ServerCall<?, ?> call, Metadata metadata, ClientAddressResolver clients, Instant received) {
        String peer = AccessLoggingServerCall.peerAddress(call.getAttributes());
        String scheme = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null ? "http" : "https";
        Function<String, List<String>> headers = name -> valuesOf(metadata, name);
        return new GrpcCallConditionKeys(
                new ConnectionConditionKeys(
                        clients.addressOf(peer, headers), clients.schemeOf(peer, scheme, headers), received),
                headers.apply("user-agent"));
    }

    GrpcCallConditionKeys at(Instant time) {
        return new GrpcCallConditionKeys(
                new ConnectionConditionKeys(connection.clientAddress(), connection.scheme(), time), userAgent);
    }

    private static List<String> valuesOf(Metadata metadata, String name) {
        List<String> values = new ArrayList<>();
        Iterable<String> found = metadata.getAll(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
        if (found != null) {
            found.forEach(values::add);
        }
        return values;
    }

    @Override
    public List<String> of(String key) {
        return key.equalsIgnoreCase("aws:UserAgent") ? userAgent : connection.of(key);
    }
}
