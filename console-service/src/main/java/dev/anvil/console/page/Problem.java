package dev.anvil.console.page;

import dev.anvil.client.RefusalReasonTrailer;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.Set;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.springframework.beans.TypeMismatchException;
import org.springframework.http.HttpStatus;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.util.StringUtils;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A failure as a person should read it: what happened, and what to do. */
public record Problem(HttpStatus status, String title, String explanation) {
    private static final Set<String> INVALID_KEY = Set.of(
            "InvalidAccessKeyId", "InvalidClientTokenId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken");

    /** How the gateway begins its advice for a caller whom a bucket policy locks out. */
    private static final String LOCK_OUT = "Access Denied. The bucket policy";

    public static boolean isLockOut(AwsServiceException failure) {
        return failure.awsErrorDetails() != null
                && String.valueOf(failure.awsErrorDetails().errorMessage()).startsWith(LOCK_OUT);
    }

    public static Problem of(Exception failure) {
        return switch (failure) {
            case AwsServiceException aws -> of(aws);
            case StatusRuntimeException grpc -> of(grpc);
            case SdkClientException _ -> unavailable();
            case ProblemException known -> known.problem();
            case InvalidParameterException _ ->
                new Problem(
                        HttpStatus.BAD_REQUEST,
                        "The address is not valid",
                        "It contains characters that cannot be decoded. It may be mistyped.");
            case HttpMessageNotReadableException _ ->
                new Problem(HttpStatus.BAD_REQUEST, "The request is incomplete", "Reload the page and try again.");
            case TypeMismatchException invalid ->
                new Problem(
                        HttpStatus.BAD_REQUEST,
                        "'" + invalid.getValue() + "' is not allowed here",
                        "The address may be mistyped or out of date.");
            default ->
                new Problem(
                        HttpStatus.INTERNAL_SERVER_ERROR,
                        "Something went wrong",
                        "The console failed to answer this request. Try again; its log contains the cause.");
        };
    }

    private static Problem of(AwsServiceException failure) {
        // The response to a HEAD request has no body, and so neither a code nor a message.
        Optional<AwsErrorDetails> details = Optional.ofNullable(failure.awsErrorDetails());
        String code = details.map(AwsErrorDetails::errorCode).orElse("");
        String message = details.filter(_ -> !code.isEmpty())
                .map(AwsErrorDetails::errorMessage)
                .orElse("The store answered with status " + failure.statusCode() + ". The address may be mistyped.");
        if (INVALID_KEY.contains(code)) {
            return invalidKey();
        }
        if (code.equals("QuotaExceeded")) {
            return quotaExceeded(message);
        }
        if (isLockOut(failure)) {
            return new Problem(HttpStatus.FORBIDDEN, "The bucket policy locks you out", sentence(message));
        }
        return switch (failure.statusCode()) {
            case 403 ->
                new Problem(
                        HttpStatus.FORBIDDEN,
                        "You do not have permission",
                        "Your access key does not allow this. Ask an administrator for access."
                                // IAM names the missing permission.
                                + inParentheses(failure instanceof S3Exception ? code : message));
            case 404 -> new Problem(HttpStatus.NOT_FOUND, "Not found", sentence(message));
            case 409, 412 ->
                new Problem(
                        HttpStatus.valueOf(failure.statusCode()),
                        "This conflicts with the present state",
                        sentence(message));
            case 429, 503 -> code.equals("ServiceUnavailable") ? unavailable(message) : unavailable();
            default ->
                new Problem(
                        failure.statusCode() >= 400 && failure.statusCode() < 500
                                ? HttpStatus.BAD_REQUEST
                                : HttpStatus.BAD_GATEWAY,
                        "The request was refused",
                        message + inParentheses(code));
        };
    }

    private static Problem of(StatusRuntimeException failure) {
        String message = failure.getStatus().getDescription() == null
                ? failure.getStatus().getCode().toString()
                : String.valueOf(failure.getStatus().getDescription());
        if (RefusalReasonTrailer.isLocked(failure)) {
            return new Problem(HttpStatus.CONFLICT, "A lock prevents this", sentence(message));
        }
        if (RefusalReasonTrailer.isEncryptionRefused(failure)) {
            // history.js recognizes this status, and offers to keep the encryption.
            return new Problem(
                    HttpStatus.UNPROCESSABLE_CONTENT, "The encryption settings prevent this", sentence(message));
        }
        if (RefusalReasonTrailer.reasonOf(failure).equals("QUOTA_EXCEEDED")) {
            return quotaExceeded(message);
        }
        return switch (failure.getStatus().getCode()) {
            case UNAUTHENTICATED -> invalidKey();
            case PERMISSION_DENIED ->
                new Problem(
                        HttpStatus.FORBIDDEN,
                        "You do not have permission",
                        sentence(message) + " Ask an administrator for access.");
            case NOT_FOUND -> new Problem(HttpStatus.NOT_FOUND, "Not found", sentence(message));
            case ALREADY_EXISTS, FAILED_PRECONDITION, ABORTED ->
                new Problem(HttpStatus.CONFLICT, "This conflicts with the present state", sentence(message));
            case INVALID_ARGUMENT, OUT_OF_RANGE ->
                new Problem(HttpStatus.BAD_REQUEST, "The request was refused", sentence(message));
            case UNIMPLEMENTED ->
                new Problem(
                        HttpStatus.NOT_FOUND,
                        "The administration API is not available",
                        "Set ANVIL_ADMIN_API=true on the gateway that the console uses.");
            default ->
                RefusalReasonTrailer.whyNoPrimary(failure)
                        .map(Problem::unavailable)
                        .orElseGet(Problem::unavailable);
        };
    }

    /** The messages of the services begin with a small letter and have no period. */
    private static String sentence(String message) {
        return StringUtils.capitalize(message) + (message.endsWith(".") ? "" : ".");
    }

    private static String inParentheses(String text) {
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    private static Problem quotaExceeded(String message) {
        return new Problem(HttpStatus.CONFLICT, "The quota is used up", sentence(message));
    }

    private static Problem invalidKey() {
        return new Problem(
                HttpStatus.FORBIDDEN,
                "Your access key is no longer valid",
                "It has expired, was disabled or has a new secret. Sign out, then sign in with a valid key.");
    }

    private static Problem unavailable() {
        return unavailable("The gateway or the catalogue is busy or not reachable. Try again in a moment.");
    }

    private static Problem unavailable(String reason) {
        return new Problem(HttpStatus.SERVICE_UNAVAILABLE, "The store does not answer", sentence(reason));
    }
}
