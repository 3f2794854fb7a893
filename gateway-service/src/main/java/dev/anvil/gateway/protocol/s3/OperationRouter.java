package dev.anvil.gateway.protocol.s3;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.Method;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.RequestHeaders;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Determines the operation of a request. */
public final class OperationRouter {
    /** The operations of each method. Those with the most conditions come first, so that the first match applies. */
    private static final Map<Method, List<S3Operation>> BY_METHOD = Arrays.stream(S3Operation.values())
            .filter(operation -> !operation.isOfS3Control())
            .sorted(Comparator.comparingInt(operation -> -operation.route().conditionCount()))
            .collect(Collectors.groupingBy(
                    operation -> operation.route().method(), () -> new EnumMap<>(Method.class), Collectors.toList()));

    private OperationRouter() {}

    public static S3Operation route(
            Method method, RequestTarget target, QueryParameters parameters, RequestHeaders headers) {
        S3Operation operation = match(method, target, parameters, headers);
        if (method != Method.OPTIONS) {
            // The preflight request of a browser has the parameters of the actual request.
            new SubResourceValidator(operation, target, ReplicaHeaders.areIn(headers)).validate(parameters);
        }
        return operation;
    }

    private static S3Operation match(
            Method method, RequestTarget target, QueryParameters parameters, RequestHeaders headers) {
        for (S3Operation operation : BY_METHOD.getOrDefault(method, List.of())) {
            if (operation.route().matches(method, target, parameters, headers)) {
                return operation;
            }
        }
        throw new S3ErrorException(S3ErrorCode.METHOD_NOT_ALLOWED)
                .with("Method", method.name())
                .with("ResourceType", resourceType(target));
    }

    private static String resourceType(RequestTarget target) {
        return switch (target) {
            case RequestTarget.Account _ -> "SERVICE";
            case RequestTarget.OfBucket _ -> "BUCKET";
            case RequestTarget.OfObject _ -> "OBJECT";
        };
    }
}
