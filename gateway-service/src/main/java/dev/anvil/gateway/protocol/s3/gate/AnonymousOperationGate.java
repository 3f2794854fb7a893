package dev.anvil.gateway.protocol.s3.gate;

import dev.anvil.gateway.protocol.s3.RequestGate;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.Map;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Refuses operations that S3 never allows without a signature, even if policies and access control lists grant
 * them: those whose result must belong to an account, and those that change permissions.
 */
@Component
@Order(2)
final class AnonymousOperationGate implements RequestGate {
    private static final String NOT_ALLOWED = "Anonymous users cannot invoke this API. Please authenticate.";
    private static final String COPY_NOT_ALLOWED = "Anonymous users cannot copy objects. Please authenticate.";

    private static final Map<S3Operation, String> MESSAGES = Map.of(
            S3Operation.CREATE_MULTIPART_UPLOAD,
            "Anonymous users cannot initiate multipart uploads. Please authenticate.",
            S3Operation.COPY_OBJECT,
            COPY_NOT_ALLOWED,
            S3Operation.UPLOAD_PART_COPY,
            COPY_NOT_ALLOWED,
            S3Operation.PUT_BUCKET_ACL,
            NOT_ALLOWED,
            S3Operation.PUT_OBJECT_ACL,
            NOT_ALLOWED,
            S3Operation.GET_BUCKET_OWNERSHIP_CONTROLS,
            NOT_ALLOWED,
            S3Operation.PUT_BUCKET_OWNERSHIP_CONTROLS,
            NOT_ALLOWED,
            S3Operation.DELETE_BUCKET_OWNERSHIP_CONTROLS,
            NOT_ALLOWED);

    @Override
    public void check(S3Request request) {
        S3RequestContext context = request.context();
        String message = MESSAGES.get(context.operation());
        if (message != null && context.caller() instanceof Caller.Anonymous) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED, message);
        }
    }
}
