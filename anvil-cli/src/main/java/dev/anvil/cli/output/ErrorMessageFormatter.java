package dev.anvil.cli.output;

import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.model.FailureMessage;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts exceptions to error messages that say what to do. */
public final class ErrorMessageFormatter {
    private ErrorMessageFormatter() {}

    public static String of(Throwable failure) {
        return switch (failure) {
            case StatusRuntimeException grpc
            when RefusalReasonTrailer.isLocked(grpc) ->
                String.valueOf(grpc.getStatus().getDescription());
            case StatusRuntimeException grpc
            when RefusalReasonTrailer.isUnavailableBehindGateway(grpc) ->
                "the gateway answers, but another part of the cluster is unavailable"
                        + inParentheses(Objects.toString(grpc.getStatus().getDescription(), ""))
                        + ". `anvil status` shows the nodes and drives that are down";
            case StatusRuntimeException grpc
            when RefusalReasonTrailer.isEncryptionRefused(grpc) ->
                grpc.getStatus().getDescription() + " with --keep-encryption";
            case StatusRuntimeException grpc -> ofStatus(grpc.getStatus());
            default -> FailureMessage.inFull(failure);
        };
    }

    private static String ofStatus(Status status) {
        String description = status.getDescription() == null ? "" : status.getDescription();
        if (causedBy(status.getCause(), "NotSslRecordException")) {
            return "the server does not use TLS at this address: write http:// instead of https://, or give its TLS port";
        }
        if (description.contains("invalid content-type")) {
            return "the server at this address does not support gRPC. Either it is the port of S3 alone, or a proxy forwards requests as "
                    + "HTTP/1.1: configure the proxy to forward HTTP/2 (h2c; in nginx grpc_pass) to port 50051 of the gateways";
        }
        return switch (status.getCode()) {
            case UNAVAILABLE ->
                "the server is unreachable or not ready (" + rootCauseMessage(status.getCause(), description)
                        + "). Check that it runs, and its address in --data, --profile or --endpoint";
            case DEADLINE_EXCEEDED ->
                "the server did not answer in time: see `anvil status`, and the log of the server";
            case UNAUTHENTICATED ->
                "the server rejected the credentials" + inParentheses(description)
                        + ". Check your profile, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. For an instance on"
                        + " this machine, --data DIR is enough";
            case PERMISSION_DENIED ->
                "permission denied" + inParentheses(description)
                        + ". An administrator can allow it with `anvil user grant`";
            case UNIMPLEMENTED ->
                description.contains("anvil.admin.")
                        ? "this port does not serve administration, or is an older version: use the endpoint of a"
                                + " gateway with ANVIL_ADMIN_API=true" + inParentheses(description)
                        : "the server does not support this call; it may be an older version"
                                + inParentheses(description);
            default -> description.isEmpty() ? status.getCode().name() : description;
        };
    }

    /** Compares simple names, because the transport's classes are shaded into packages that change. */
    private static boolean causedBy(@Nullable Throwable cause, String name) {
        for (Throwable current = cause; current != null; current = current.getCause()) {
            if (current.getClass().getSimpleName().equals(name)) {
                return true;
            }
        }
        return false;
    }

    private static String inParentheses(String text) {
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    private static String rootCauseMessage(@Nullable Throwable cause, String fallback) {
        String message = fallback;
        for (Throwable current = cause; current != null; current = current.getCause()) {
            message = current.getMessage() == null ? message : current.getMessage();
        }
        return message;
    }
}
