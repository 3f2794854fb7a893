package dev.anvil.gateway.protocol.s3;

import dev.anvil.s3.http.Method;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The conditions that a request must meet to select an operation: method, type of resource, and required parameters
 * and headers. If several routes match, the one with the most conditions is used.
 */
record Route(
        Method method, ResourceLevel level, List<String> parameters, Map<String, String> values, List<String> headers) {
    Route {
        parameters = List.copyOf(parameters);
        values = Map.copyOf(values);
        headers = List.copyOf(headers);
    }

    static Route account(Method method) {
        return of(method, ResourceLevel.ACCOUNT, List.of());
    }

    static Route newBucket(Method method) {
        return of(method, ResourceLevel.NEW_BUCKET, List.of());
    }

    /** @param parameters names such as {@code acl}, or names with the required value, such as {@code list-type=2} */
    static Route bucket(Method method, String... parameters) {
        return of(method, ResourceLevel.BUCKET, List.of(), parameters);
    }

    /** @param parameters see {@link #bucket} */
    static Route object(Method method, String... parameters) {
        return of(method, ResourceLevel.OBJECT, List.of(), parameters);
    }

    /** Writes to an object from another one, which a header names. */
    static Route copy(String... parameters) {
        return of(Method.PUT, ResourceLevel.OBJECT, List.of("x-amz-copy-source"), parameters);
    }

    /** An operation of S3 Control on a bucket. {@link S3ControlCall} recognizes it by its path, and not the router. */
    static Route control(Method method) {
        return of(method, ResourceLevel.BUCKET, List.of(S3ControlCall.ACCOUNT_HEADER));
    }

    boolean isOfS3Control() {
        return headers.contains(S3ControlCall.ACCOUNT_HEADER);
    }

    private static Route of(Method method, ResourceLevel level, List<String> headers, String... parameters) {
        List<String> names = new ArrayList<>();
        Map<String, String> values = new HashMap<>();
        for (String parameter : parameters) {
            int equals = parameter.indexOf('=');
            if (equals < 0) {
                names.add(parameter);
            } else {
                values.put(parameter.substring(0, equals), parameter.substring(equals + 1));
            }
        }
        return new Route(method, level, names, values, headers);
    }

    /** Returns whether the operation refers to the resource itself, and not to a sub-resource such as its tags. */
    boolean hasNoParameters() {
        return parameters.isEmpty() && values.isEmpty();
    }

    int conditionCount() {
        return parameters.size() + values.size() + headers.size();
    }

    boolean matches(
            Method requestMethod,
            RequestTarget target,
            QueryParameters requestParameters,
            RequestHeaders requestHeaders) {
        if (method != requestMethod || !target.canBe(level)) {
            return false;
        }
        for (String name : parameters) {
            if (!requestParameters.contains(name)) {
                return false;
            }
        }
        for (Map.Entry<String, String> entry : values.entrySet()) {
            if (!entry.getValue().equals(requestParameters.get(entry.getKey()))) {
                return false;
            }
        }
        for (String name : headers) {
            if (!requestHeaders.contains(name)) {
                return false;
            }
        }
        return true;
    }
}
