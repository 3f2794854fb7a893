package dev.anvil.gateway.protocol.s3.cors;

import dev.anvil.s3.http.RequestHeaders;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The origin, the method and the lower-case headers that a browser requests permission for. */
record CorsRequest(String origin, String method, List<String> headers) {
    static Optional<CorsRequest> of(RequestHeaders headers, String method) {
        return headers.first("origin")
                .filter(origin -> !origin.isBlank())
                .map(origin -> new CorsRequest(
                        origin.strip(),
                        headers.first("access-control-request-method")
                                .map(String::strip)
                                .orElse(method),
                        requested(headers)));
    }

    private static List<String> requested(RequestHeaders headers) {
        return headers.all("access-control-request-headers").stream()
                .flatMap(names -> Arrays.stream(names.split(",", -1)))
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }
}
