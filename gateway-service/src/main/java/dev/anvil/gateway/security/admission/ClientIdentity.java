package dev.anvil.gateway.security.admission;

import dev.anvil.model.UserId;
import org.jspecify.annotations.Nullable;

/** The sender of a request, as far as the {@link Admission} tells senders apart. */
public record ClientIdentity(Kind kind, @Nullable UserId user) {
    public static final ClientIdentity ANONYMOUS = new ClientIdentity(Kind.ANONYMOUS, null);
    public static final ClientIdentity UNVERIFIED = new ClientIdentity(Kind.UNVERIFIED, null);

    /** How a request has shown its right. */
    public enum Kind {
        SIGNED,
        /** The request is not signed, and is authorized without waiting for its client. */
        ANONYMOUS,
        /** The body must be read, or an identity provider must answer, before the request has any right. */
        UNVERIFIED
    }

    public static ClientIdentity of(UserId user) {
        return new ClientIdentity(Kind.SIGNED, user);
    }
}
