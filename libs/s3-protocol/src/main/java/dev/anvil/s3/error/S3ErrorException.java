package dev.anvil.s3.error;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/** An error that is reported to the client. */
public sealed class S3ErrorException extends RuntimeException {
    /** A signature names another region than the expected one. It may still be valid for the region of the bucket. */
    public static final class WrongRegion extends S3ErrorException {
        public WrongRegion(S3ErrorException error, String expected) {
            super(error.code(), error.text());
            with("Region", expected).withHeader("x-amz-bucket-region", expected);
        }
    }

    private final S3ErrorCode code;
    private final transient SequencedMap<String, String> details = new LinkedHashMap<>();
    private final transient SequencedMap<String, String> headers = new LinkedHashMap<>();

    public S3ErrorException(S3ErrorCode code) {
        this(code, code.message());
    }

    public S3ErrorException(S3ErrorCode code, String message) {
        // Has no stack trace, because errors are frequent and expected.
        super(message, null, false, false);
        this.code = code;
    }

    public S3ErrorException(S3ErrorCode code, String message, Throwable cause) {
        // Only errors of the server are logged with their stack trace.
        super(message, cause, true, code.status() >= 500);
        this.code = code;
    }

    /** Refuses a header, parameter or field, which the error document names. */
    public static S3ErrorException invalidArgument(String message, String name) {
        return new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT, message).with("ArgumentName", name);
    }

    public static S3ErrorException invalidArgument(String message, String name, String value) {
        return invalidArgument(message, name).with("ArgumentValue", value);
    }

    /** Adds an element to the error document, such as {@code <BucketName>}. */
    public S3ErrorException with(String element, String value) {
        details.put(element, value);
        return this;
    }

    /** Adds a header to the response, such as {@code x-amz-bucket-region}. */
    public S3ErrorException withHeader(String name, String value) {
        headers.put(name, value);
        return this;
    }

    public S3ErrorCode code() {
        return code;
    }

    public String text() {
        String message = getMessage();
        return message == null ? code.message() : message;
    }

    public Map<String, String> details() {
        return details;
    }

    public Map<String, String> headers() {
        return headers;
    }
}
