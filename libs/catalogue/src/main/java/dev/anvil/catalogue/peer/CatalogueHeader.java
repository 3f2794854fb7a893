package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.ExpectedCatalogue;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Optional;
import java.util.UUID;

/** Names the {@link ExpectedCatalogue} in each call to a metadata service. */
public record CatalogueHeader(ExpectedCatalogue expected) implements ClientInterceptor {
    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("anvil-catalogue", Metadata.ASCII_STRING_MARSHALLER);

    /** Returns the catalogue that the caller expects, or empty if it accepts any. */
    public static Optional<UUID> read(Metadata headers) {
        return Optional.ofNullable(headers.get(HEADER)).map(UUID::fromString);
    }

    @Override
    public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
            MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
        Optional<UUID> catalogue = expected.forCall();
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<RespT> listener, Metadata headers) {
                catalogue.ifPresent(id -> headers.put(HEADER, id.toString()));
                super.start(listener, headers);
            }
        };
    }
}
