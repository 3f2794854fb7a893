package dev.anvil.policy;

/** Thrown for an invalid policy, with an explanation. */
public final class MalformedPolicyException extends Exception {
    MalformedPolicyException(String message) {
        super(message);
    }

    /** The explanation for the author of the policy. */
    public String explanation() {
        return String.valueOf(getMessage());
    }
}
