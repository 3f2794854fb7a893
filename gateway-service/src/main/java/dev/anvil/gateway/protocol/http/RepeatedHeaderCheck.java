package dev.anvil.gateway.protocol.http;

import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Refuses headers of S3 that are repeated with different values. Handlers use the first value, but policy conditions
 * see all of them, so that a second value could satisfy a condition without having an effect.
 */
final class RepeatedHeaderCheck {
    private static final String PREFIX = "x-amz-";
    private static final String USER_METADATA = "x-amz-meta-";
    private static final Set<String> LISTS = Set.of("x-amz-object-attributes", "x-amz-optional-object-attributes");

    private RepeatedHeaderCheck() {}

    static void require(RequestHeaders headers) {
        for (String name : headers.names()) {
            if (name.startsWith(PREFIX)
                    && !name.startsWith(USER_METADATA)
                    && !LISTS.contains(name)
                    && differ(headers.all(name))) {
                throw S3ErrorException.invalidArgument(
                        "The header '" + name + "' must not be repeated with another value.", name);
            }
        }
    }

    private static boolean differ(List<String> values) {
        return values.size() > 1 && Collections.frequency(values, values.getFirst()) < values.size();
    }
}
