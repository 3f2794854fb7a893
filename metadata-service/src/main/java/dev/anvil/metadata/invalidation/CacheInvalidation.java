package dev.anvil.metadata.invalidation;

import java.util.Locale;

/**
 * A change that makes cached data outdated.
 *
 * @param subject the name of the bucket, or the id of the credential, role or tenant
 */
public record CacheInvalidation(Kind kind, String subject) {
    public static final CacheInvalidation EVERYTHING = new CacheInvalidation(Kind.EVERYTHING, "");

    /** The names are part of the notifications of PostgreSQL. */
    public enum Kind {
        BUCKET,
        CREDENTIAL,
        ROLE,
        /** Many credentials and roles of the tenant changed. */
        IDENTITIES,
        /** Changes may have been missed, so all cached data is outdated. */
        EVERYTHING;

        private String prefix() {
            return name().toLowerCase(Locale.ROOT) + " ";
        }
    }

    /** Returns the text of the notification. */
    String encode() {
        return kind.prefix() + subject;
    }

    /** A newer replica may send kinds that this one does not know. They are read as {@link #EVERYTHING}. */
    static CacheInvalidation decode(String text) {
        for (Kind kind : Kind.values()) {
            if (text.startsWith(kind.prefix())) {
                return new CacheInvalidation(kind, text.substring(kind.prefix().length()));
            }
        }
        return EVERYTHING;
    }
}
