package dev.anvil.signature;

import java.util.List;
import java.util.function.Function;

/**
 * An access key that can sign requests.
 *
 * @param secrets all accepted secrets, newest first
 * @param signer returns the owner as the caller of a request that was signed with one of the secrets
 */
public record AccessKey<O>(List<String> secrets, O owner, Function<String, O> signer) {
    public AccessKey {
        secrets = List.copyOf(secrets);
    }

    /** For owners that do not depend on the secret. */
    public AccessKey(List<String> secrets, O owner) {
        this(secrets, owner, _ -> owner);
    }

    @Override
    public String toString() {
        return "AccessKey[hidden]";
    }
}
