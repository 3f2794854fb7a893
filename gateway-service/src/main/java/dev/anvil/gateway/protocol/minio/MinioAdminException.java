package dev.anvil.gateway.protocol.minio;

import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorException;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/** An error that is reported to a client of MinIO's administration API, with the codes that its clients know. */
public final class MinioAdminException extends RuntimeException {
    private static final JsonMapper JSON = new JsonMapper();

    /** The operations whose error documents MinIO's library discards before it reads them. */
    private static final Pattern DISCARDS_DOCUMENT = Pattern.compile(
            "/minio/admin/v[34]/(trace|metrics|healthinfo|inspect-data|export-iam|export-bucket-metadata)");

    private final int status;
    private final String code;

    MinioAdminException(int status, String code, String message) {
        // Has no stack trace, because errors are frequent and expected.
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    static MinioAdminException invalid(String message) {
        return new MinioAdminException(400, "XMinioAdminInvalidArgument", message);
    }

    static MinioAdminException notImplemented(String message) {
        return new MinioAdminException(501, "NotImplemented", message);
    }

    /** Clients can administer an installation only through gateways that permit it. */
    public static MinioAdminException disabled() {
        return notImplemented(
                "This port does not offer administration. See ANVIL_ADMIN_API and ANVIL_ADMIN_BIND_ADDR.");
    }

    static MinioAdminException notAnAdministrator() {
        return new MinioAdminException(
                403,
                "AccessDenied",
                "This operation requires the admin role super-admin, which policies with admin:* do not grant."
                        + " Other users can create, list and remove their own access keys.");
    }

    static MinioAdminException noSuchAccessKey(String id) {
        return new MinioAdminException(
                404, "XMinioInvalidIAMCredentials", "The service account " + id + " was not found.");
    }

    static MinioAdminException noSuchPolicy(String name) {
        return new MinioAdminException(404, "XMinioAdminNoSuchPolicy", "The policy " + name + " does not exist.");
    }

    /** Converts an error from code that S3 shares, such as signature verification. */
    public static MinioAdminException of(S3ErrorException error) {
        return new MinioAdminException(error.code().status(), error.code().code(), error.text());
    }

    /** Converts an error of an IAM action. */
    static MinioAdminException of(AwsQueryException error, String action) {
        return switch (error.code()) {
            case "NoSuchEntity" ->
                new MinioAdminException(
                        404,
                        action.contains("User")
                                ? "XMinioAdminNoSuchUser"
                                : action.contains("Group") ? "XMinioAdminNoSuchGroup" : "XMinioAdminNoSuchPolicy",
                        error.text());
            case "MalformedPolicyDocument" -> new MinioAdminException(400, "XMinioMalformedIAMPolicy", error.text());
            case "ValidationError", "InvalidInput" -> invalid(error.text());
            default -> new MinioAdminException(error.status(), error.code(), error.text());
        };
    }

    boolean isNotFound() {
        return status == 404;
    }

    public String code() {
        return code;
    }

    /**
     * Returns the response to a request for this path. Where MinIO's library would report "unexpected end of JSON
     * input", the message is repeated in a trailer. Go's HTTP client refuses the name of this trailer, and its error,
     * which quotes the whole line, is the only text from the server that {@code mc} prints for these operations.
     */
    public S3Response response(String path, String requestId) {
        S3Response response = S3Response.status(status).header("Content-Type", "application/json");
        String document = JSON.createObjectNode()
                .put("Code", code)
                .put("Message", getMessage())
                .put("Resource", path)
                .put("RequestId", requestId)
                .toString();
        return status == 501 && DISCARDS_DOCUMENT.matcher(path).matches()
                ? response.text(document, new S3Response.Header("(" + code + ")", String.valueOf(getMessage())))
                : response.text(document);
    }
}
