package dev.anvil.gateway.http;

import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.Set;

/**
 * Refuses repeated headers of S3. Handlers use the first value, but policy conditions see all of them, so that a second
 * value could satisfy a condition without having an effect.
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
                    && headers.all(name).size() > 1) {
                throw S3ErrorException.invalidArgument("The header '" + name + "' must not be repeated.", name);
            }
        }
    }
}
