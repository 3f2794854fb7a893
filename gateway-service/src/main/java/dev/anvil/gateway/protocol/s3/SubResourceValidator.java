package dev.anvil.gateway.protocol.s3;

import static dev.anvil.s3.error.S3ErrorException.invalidArgument;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.Method;
import dev.anvil.s3.http.QueryParameters;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Refuses requests with parameters that select another operation, such as {@code acl} and {@code uploadId}; the routes
 * of {@link S3Operation} define them. An operation that ignored such a parameter could overwrite or delete an object
 * although the client meant something else. All other parameters are ignored, as on AWS: clients add {@code x-id} and
 * names for their logs.
 *
 * @param isReplica whether another store sends the replica of a version
 */
record SubResourceValidator(S3Operation operation, RequestTarget target, boolean isReplica) {
    private static final List<S3Operation> ALL = List.of(S3Operation.values());
    private static final Set<String> BUCKET_SUB_RESOURCES = subResourcesOf(ResourceLevel.BUCKET);
    private static final Set<String> OBJECT_SUB_RESOURCES = subResourcesOf(ResourceLevel.OBJECT);

    /** Parameters that belong to a sub-resource, and the sub-resources that have them. */
    private static final Map<String, Set<String>> QUALIFIERS = Map.of(
            "id", Set.of("analytics", "intelligent-tiering", "inventory", "metrics"),
            "annotationName", Set.of("annotation"),
            "partNumber", Set.of("part"));

    private static final Set<S3Operation> CREATES_VERSION = EnumSet.of(
            S3Operation.PUT_OBJECT,
            S3Operation.COPY_OBJECT,
            S3Operation.CREATE_MULTIPART_UPLOAD,
            S3Operation.UPLOAD_PART,
            S3Operation.UPLOAD_PART_COPY,
            S3Operation.COMPLETE_MULTIPART_UPLOAD);

    /** For replicas, the parameter is the id of the original. */
    private static final Set<S3Operation> TAKES_REPLICAS =
            EnumSet.of(S3Operation.PUT_OBJECT, S3Operation.COPY_OBJECT, S3Operation.CREATE_MULTIPART_UPLOAD);

    private static final List<String> SELECT_A_PART_OF_AN_OBJECT = List.of("versionId", "uploadId", "partNumber");

    void validate(QueryParameters parameters) {
        for (QueryParameters.Parameter parameter : parameters.all()) {
            String name = parameter.name();
            if (isSubResource(name)) {
                if (!isAccepted(name)) {
                    throw unexpectedParameter(name, parameter.value(), parameters);
                }
            } else if (name.equals("versionId")) {
                if (!parameter.value().isEmpty()
                        && CREATES_VERSION.contains(operation)
                        && !(isReplica && TAKES_REPLICAS.contains(operation))) {
                    throw invalidArgument("This operation does not accept a version-id.", name, parameter.value());
                }
            } else if (changesWholeResource()
                    && parameter.value().isEmpty()
                    && !name.toLowerCase(Locale.ROOT).startsWith("x-")) {
                // AWS adds new sub-resources every year, as parameters without a value.
                throw new S3ErrorException(
                        S3ErrorCode.NOT_IMPLEMENTED, "The sub-resource '" + name + "' is not implemented.");
            } else if (!isRead()) {
                refuseOtherCase(name, parameter.value());
            }
        }
    }

    /** With {@code uploadid} or {@code VersionId}, a request would delete the current object instead. */
    private static void refuseOtherCase(String name, String value) {
        for (String known : SELECT_A_PART_OF_AN_OBJECT) {
            if (known.equalsIgnoreCase(name) && !known.equals(name)) {
                throw invalidArgument("The parameter '" + name + "' must be written '" + known + "'.", name, value);
            }
        }
    }

    private boolean isSubResource(String name) {
        return switch (target) {
            case RequestTarget.Account _ -> false;
            case RequestTarget.OfBucket _ -> BUCKET_SUB_RESOURCES.contains(name);
            case RequestTarget.OfObject _ -> OBJECT_SUB_RESOURCES.contains(name);
        };
    }

    private boolean isAccepted(String name) {
        List<String> routeParameters = operation.route().parameters();
        Set<String> subResources = QUALIFIERS.get(name);
        return routeParameters.contains(name)
                || subResources != null && (isRead() || routeParameters.stream().anyMatch(subResources::contains));
    }

    private boolean isRead() {
        return operation.method() == Method.GET || operation.method() == Method.HEAD;
    }

    private boolean changesWholeResource() {
        return !isRead() && operation.route().hasNoParameters();
    }

    private S3ErrorException unexpectedParameter(String name, String value, QueryParameters parameters) {
        if (!operation.route().hasNoParameters()) {
            return invalidArgument(
                    "Conflicting query string parameters: "
                            + String.join(", ", operation.route().parameters()) + ", " + name,
                    "ResourceType",
                    name);
        }
        Optional<String> missing = ALL.stream()
                .map(S3Operation::route)
                .filter(route -> route.method() == operation.method()
                        && target.canBe(route.level())
                        && route.parameters().contains(name))
                .flatMap(route -> route.parameters().stream())
                .filter(required -> !parameters.contains(required))
                .findFirst();
        return missing.map(required ->
                        invalidArgument("This operation does not accept " + name + " without " + required, name, value))
                .orElseGet(() -> new S3ErrorException(S3ErrorCode.METHOD_NOT_ALLOWED)
                        .with("Method", operation.method().name())
                        .with("ResourceType", name.toUpperCase(Locale.ROOT)));
    }

    private static Set<String> subResourcesOf(ResourceLevel level) {
        return Arrays.stream(S3Operation.values())
                .map(S3Operation::route)
                .filter(route -> route.level() == level)
                .flatMap(route -> route.parameters().stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
