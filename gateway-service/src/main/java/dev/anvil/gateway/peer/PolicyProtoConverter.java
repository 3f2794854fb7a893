package dev.anvil.gateway.peer;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.metadata.v1.IdentityPolicies;
import dev.anvil.metadata.v1.PrincipalTag;
import java.util.List;

/** Converts the policies and tags of users and roles from protobuf messages. */
final class PolicyProtoConverter {
    private PolicyProtoConverter() {}

    static PrincipalPolicies documents(IdentityPolicies message) {
        return new PrincipalPolicies(
                message.getPoliciesList().stream()
                        .map(policy -> new PrincipalPolicies.Named(policy.getName(), policy.getDocument()))
                        .toList(),
                message.getBoundary().isEmpty() ? null : message.getBoundary());
    }

    static List<Tag> tags(List<PrincipalTag> messages) {
        return messages.stream()
                .map(tag -> new Tag(tag.getKey(), tag.getValue()))
                .toList();
    }
}
