package dev.anvil.gateway.protocol.query;

import dev.anvil.s3.error.S3ErrorException;

/** An error that is reported to the client of a query API. */
public final class AwsQueryException extends RuntimeException {
    private final int status;
    private final String code;

    public AwsQueryException(int status, String code, String message) {
        // Has no stack trace, because errors are frequent and expected.
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    public static AwsQueryException accessDenied(String message) {
        return new AwsQueryException(403, "AccessDenied", message);
    }

    public static AwsQueryException validation(String message) {
        return new AwsQueryException(400, "ValidationError", message);
    }

    /** Converts an error from code that S3 and the query APIs share, such as signature verification. */
    public static AwsQueryException of(S3ErrorException error) {
        return switch (error.code()) {
            case INVALID_ACCESS_KEY_ID, INVALID_TOKEN ->
                new AwsQueryException(
                        403, "InvalidClientTokenId", "The security token included in the request is invalid.");
            case SLOW_DOWN -> new AwsQueryException(400, "Throttling", "Rate exceeded");
            case INTERNAL_ERROR -> new AwsQueryException(500, "ServiceFailure", error.text());
            case MAX_MESSAGE_LENGTH_EXCEEDED -> validation(error.text());
            default -> new AwsQueryException(error.code().status(), error.code().code(), error.text());
        };
    }

    public int status() {
        return status;
    }

    public String code() {
        return code;
    }

    /** Returns {@code Sender} if the client caused the error, otherwise {@code Receiver}. */
    public String type() {
        return status < 500 ? "Sender" : "Receiver";
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
