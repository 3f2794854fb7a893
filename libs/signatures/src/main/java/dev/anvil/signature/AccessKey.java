package dev.anvil.signature;

import java.util.List;

/**
 * An access key that can sign requests.
 *
 * @param secrets all accepted secrets, newest first
 */
public record AccessKey<O>(List<String> secrets, O owner) {
    public AccessKey {
        secrets = List.copyOf(secrets);
    }

    @Override
    public String toString() {
        return "AccessKey[hidden]";
    }
}
