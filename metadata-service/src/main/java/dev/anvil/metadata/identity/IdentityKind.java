package dev.anvil.metadata.identity;

import dev.anvil.metadata.tenant.AccountId;
import java.util.Locale;

/** The kinds of identities, with the prefixes of their ids in IAM. */
public enum IdentityKind {
    USER("AIDA", "User"),
    GROUP("AGPA", "Group"),
    ROLE("AROA", "Role");

    private final String prefix;
    private final String title;

    IdentityKind(String prefix, String title) {
        this.prefix = prefix;
        this.title = title;
    }

    /** Returns the word in the names of IAM's actions, parameters and elements, as in {@code GetUserPolicy}. */
    public String title() {
        return title;
    }

    /** Returns the name as it appears in ARNs and messages. */
    public String lowerCaseName() {
        return name().toLowerCase(Locale.ROOT);
    }

    String newId() {
        return IamUniqueIdGenerator.create(prefix);
    }

    public String arn(AccountId account, String path, String name) {
        return "arn:aws:iam::" + account + ":" + lowerCaseName() + path + name;
    }
}
