package dev.anvil.client.signin;

import dev.anvil.model.CommandFailure;

/** A gateway has refused a sign-in. */
public final class SignInRefusedException extends CommandFailure {
    private final String reason;

    SignInRefusedException(String code, String reason) {
        super("the gateway has refused the sign-in: " + code + ": " + reason);
        this.reason = reason;
    }

    /** Returns the reason for people. */
    public String reason() {
        return reason;
    }
}
