package dev.anvil.client;

import dev.anvil.admin.v1.App;
import dev.anvil.admin.v1.Policy;
import dev.anvil.model.AppPolicy;
import java.util.List;

/** Converts policies of the short form to protobuf and back. */
public final class ShortPolicies {
    private ShortPolicies() {}

    public static Policy message(AppPolicy policy) {
        return Policy.newBuilder()
                .setAction(policy.action())
                .setResource(policy.resource())
                .build();
    }

    public static List<AppPolicy> of(App user) {
        return user.getPoliciesList().stream()
                .map(policy -> new AppPolicy(policy.getAction(), policy.getResource()))
                .toList();
    }
}
