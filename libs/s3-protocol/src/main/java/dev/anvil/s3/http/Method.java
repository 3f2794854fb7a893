package dev.anvil.s3.http;

import java.util.Optional;

/** The HTTP methods that S3 uses. */
public enum Method {
    GET,
    HEAD,
    PUT,
    POST,
    DELETE,
    OPTIONS;

    /** Method names are case-sensitive. */
    public static Optional<Method> of(String name) {
        for (Method method : values()) {
            if (method.name().equals(name)) {
                return Optional.of(method);
            }
        }
        return Optional.empty();
    }
}
