package dev.anvil.gateway.security.identityprovider;

/** Thrown if a person cannot sign in with LDAP. */
public final class LdapSignInException extends Exception {
    /** The reason. */
    public enum Reason {
        /** The name or the password is wrong. */
        WRONG_PASSWORD,
        /** The password may be right, but no group of the person has a role. */
        NO_ROLE,
        TOO_MANY_ATTEMPTS,
        /** The directory does not answer, or there is none. */
        UNAVAILABLE
    }

    private final Reason reason;

    LdapSignInException(Reason reason, String message) {
        // Has no stack trace, because anyone can cause it.
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
