package dev.anvil.client;

import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.User;
import dev.anvil.model.ShortPolicy;
import java.util.List;

/** Converts policies of the short form to protobuf and back. */
public final class ShortPolicies {
    private ShortPolicies() {}

    public static Policy message(ShortPolicy policy) {
        return Policy.newBuilder()
                .setAction(policy.action())
                .setResource(policy.resource())
                .build();
    }

    public static List<ShortPolicy> of(User user) {
        return user.getPoliciesList().stream()
                .map(policy -> new ShortPolicy(policy.getAction(), policy.getResource()))
                .toList();
    }
}
