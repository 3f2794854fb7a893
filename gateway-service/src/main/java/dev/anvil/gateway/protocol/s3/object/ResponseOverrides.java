package dev.anvil.gateway.protocol.s3.object;

import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The parameters {@code response-*}, which replace headers of the response, for example to make browsers save a file.
 */
record ResponseOverrides(Map<String, String> fields) {
    private static final List<String> NAMES = List.of(
            "Content-Type", "Content-Language", "Expires", "Cache-Control", "Content-Disposition", "Content-Encoding");
    private static final ResponseOverrides NONE = new ResponseOverrides(Map.of());

    static ResponseOverrides of(S3RequestContext context) {
        if (context.parameters().all().isEmpty()) {
            return NONE;
        }
        Map<String, String> fields = new LinkedHashMap<>();
        for (String name : NAMES) {
            context.parameter("response-" + name.toLowerCase(Locale.ROOT)).ifPresent(value -> fields.put(name, value));
        }
        if (!fields.isEmpty() && context.caller() instanceof Caller.Anonymous) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "Request specific response headers cannot be used for anonymous GET requests.");
        }
        return new ResponseOverrides(fields);
    }

    S3Response applyTo(S3Response response) {
        if (fields.isEmpty()) {
            return response;
        }
        List<S3Response.Header> kept = new ArrayList<>(response.headers());
        kept.removeIf(header -> fields.containsKey(header.name()));
        S3Response result = new S3Response(response.status(), kept, response.body());
        for (Map.Entry<String, String> field : fields.entrySet()) {
            result = result.header(field.getKey(), field.getValue());
        }
        return result;
    }
}
