package dev.anvil.gateway.protocol.sts;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.model.AdminRole;
import java.util.List;
import java.util.Map;

/**
 * A caller without credentials that an identity provider has authenticated.
 *
 * @param provider the ARN of the provider, the principal in trust policies
 * @param conditionKeys the condition keys that the provider defines
 * @param tags the tags of the session
 * @param transitiveTags the keys of tags that sessions of further roles inherit
 * @param adminRole what the person may administer in the installation
 */
record FederatedIdentity(
        String provider,
        String subject,
        Map<String, List<String>> conditionKeys,
        List<Tag> tags,
        List<String> transitiveTags,
        AdminRole adminRole) {
    FederatedIdentity {
        conditionKeys = Map.copyOf(conditionKeys);
        tags = List.copyOf(tags);
        transitiveTags = List.copyOf(transitiveTags);
    }

    /** Returns the provider and the subject for logs, without control characters. */
    String description() {
        return (provider + " " + subject).replaceAll("\\p{Cntrl}", "?");
    }
}
