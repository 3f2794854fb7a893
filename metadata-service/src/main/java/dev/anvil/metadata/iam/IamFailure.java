package dev.anvil.metadata.iam;

import dev.anvil.model.IamErrorCode;

/** Rejects an action and rolls its transaction back. The message is sent to the client. */
final class IamFailure extends RuntimeException {
    private final IamErrorCode code;

    IamFailure(IamErrorCode code, String message) {
        super(message);
        this.code = code;
    }

    IamErrorCode code() {
        return code;
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
