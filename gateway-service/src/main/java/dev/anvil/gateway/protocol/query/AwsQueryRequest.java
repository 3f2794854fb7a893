package dev.anvil.gateway.protocol.query;

import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.gateway.security.auth.Caller;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A request with the query protocol.
 *
 * @param caller anonymous only for {@link AwsQueryApi#unsignedActions}
 * @param parameters the parameters by name, without {@code Action} and {@code Version}
 * @param read the names of the parameters that were read
 */
public record AwsQueryRequest(
        String requestId,
        Instant received,
        RequestOrigin origin,
        Caller caller,
        String action,
        Map<String, String> parameters,
        Set<String> read) {
    public AwsQueryRequest {
        parameters = Map.copyOf(parameters);
    }

    public AwsQueryRequest(
            String requestId,
            Instant received,
            RequestOrigin origin,
            Caller caller,
            String action,
            Map<String, String> parameters) {
        this(requestId, received, origin, caller, action, parameters, new HashSet<>());
    }

    public Optional<String> parameter(String name) {
        read.add(name);
        return Optional.ofNullable(parameters.get(name)).filter(value -> !value.isEmpty());
    }

    /** Returns the values of {@code NAME.member.1}, {@code NAME.member.2} and so on. */
    public List<String> members(String name) {
        List<String> members = new ArrayList<>();
        String member = parameters.get(name + ".member.1");
        while (member != null) {
            members.add(member);
            member = parameters.get(name + ".member." + (members.size() + 1));
        }
        return members;
    }

    /** Returns the request with a default value for a parameter, if the client has omitted it. */
    public AwsQueryRequest withDefault(String name, String value) {
        if (parameter(name).isPresent()) {
            return this;
        }
        Map<String, String> withDefault = new HashMap<>(parameters);
        withDefault.put(name, value);
        return new AwsQueryRequest(requestId, received, origin, caller, action, withDefault, read);
    }

    /**
     * Refuses the request if it has a parameter that was not read. Otherwise a misspelled session policy would have no
     * effect, for example.
     *
     * @param withoutEffect parameters that clients send although they ask for nothing
     */
    public void requireAllRead(Set<String> withoutEffect) {
        parameters.forEach((name, value) -> {
            // SDKs send empty lists as an empty parameter.
            if (!value.isEmpty() && !read.contains(name) && !withoutEffect.contains(name)) {
                throw AwsQueryException.validation(
                        "The parameter " + name + " is not supported by " + action + ". Remove or correct it.");
            }
        });
    }

    public String required(String name) {
        return parameter(name)
                .orElseThrow(() -> AwsQueryException.validation(
                        "1 validation error detected: Value at '" + Character.toLowerCase(name.charAt(0))
                                + name.substring(1) + "' failed to satisfy constraint: Member must not be null"));
    }
}
