package dev.anvil.runtime.credential;

import java.util.List;

/** Prefixes of the gRPC services that authenticate their callers themselves, such as {@code anvil.v1.}. */
public record ClientFacingGrpcServices(List<String> prefixes) {
    public static final ClientFacingGrpcServices NONE = new ClientFacingGrpcServices(List.of());

    public ClientFacingGrpcServices {
        prefixes = List.copyOf(prefixes);
    }

    public boolean containsMethod(String fullMethodName) {
        for (String prefix : prefixes) {
            if (fullMethodName.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
