package dev.anvil.gateway.security.identityprovider;

/** Thrown for a token that does not prove an identity. */
public final class InvalidWebIdentityException extends Exception {
    /** The error codes of {@code AssumeRoleWithWebIdentity}. */
    public enum Code {
        INVALID_TOKEN("InvalidIdentityToken"),
        EXPIRED_TOKEN("ExpiredTokenException"),
        /** The keys of the provider cannot be read. A later attempt may succeed. */
        PROVIDER_UNAVAILABLE("IDPCommunicationError");

        private final String text;

        Code(String text) {
            this.text = text;
        }

        /** The code in the response of STS. */
        public String text() {
            return text;
        }
    }

    private final Code code;

    InvalidWebIdentityException(Code code, String message) {
        // Has no stack trace, because anyone can cause it.
        super(message, null, false, false);
        this.code = code;
    }

    public Code code() {
        return code;
    }
}
