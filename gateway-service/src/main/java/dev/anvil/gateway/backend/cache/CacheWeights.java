package dev.anvil.gateway.backend.cache;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.model.ShortPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Estimates the memory of cached values. Tenants decide about the size of their documents. */
final class CacheWeights {
    /** An object without documents, with its names and its entry in the cache. */
    private static final int BASE_BYTES = 2 << 10;

    /** Two bytes for each character outside of Latin-1, and the same for the parsed document. */
    private static final int BYTES_PER_CHARACTER = 4;

    /** The objects for a tag or policy need as much memory as this many characters. */
    private static final int CHARACTERS_PER_ITEM = 50;

    private CacheWeights() {}

    static int of(Bucket bucket) {
        long characters = 0;
        for (String document : bucket.settings().values()) {
            characters += document.length();
        }
        return bytes(characters);
    }

    static int of(Credential credential) {
        long characters = characters(credential.policy())
                + characters(credential.iamUser().policies())
                + characters(credential.iamUser().tags());
        for (ShortPolicy grant : credential.grants()) {
            characters += CHARACTERS_PER_ITEM
                    + grant.action().length()
                    + grant.resource().length();
        }
        return bytes(characters);
    }

    static int of(Role role) {
        return bytes(characters(role.trustPolicy()) + characters(role.policies()) + characters(role.tags()));
    }

    private static long characters(@Nullable String document) {
        return document == null ? 0 : document.length();
    }

    private static long characters(PrincipalPolicies policies) {
        long characters = characters(policies.boundary());
        for (PrincipalPolicies.Named policy : policies.policies()) {
            characters += CHARACTERS_PER_ITEM + policy.document().length();
        }
        return characters;
    }

    private static long characters(List<Tag> tags) {
        long characters = 0;
        for (Tag tag : tags) {
            characters += CHARACTERS_PER_ITEM + tag.key().length() + tag.value().length();
        }
        return characters;
    }

    private static int bytes(long characters) {
        return (int) Math.min(Integer.MAX_VALUE, BASE_BYTES + characters * BYTES_PER_CHARACTER);
    }
}
