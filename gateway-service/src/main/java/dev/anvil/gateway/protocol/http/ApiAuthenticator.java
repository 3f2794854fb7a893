package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.UserRateLimiter;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.signature.AccessKey;
import dev.anvil.signature.Authenticator;
import dev.anvil.signature.PayloadSigningMode;
import dev.anvil.signature.SignedRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Reads the requests of APIs other than S3, and authenticates their callers. The signature covers the hash of the body,
 * so the body is read before the caller is known. Until then the request counts as unverified.
 */
@Component
final class ApiAuthenticator {
    /** The largest values are policies and identity tokens. */
    static final int MAX_BYTES = 64 * 1024;

    private final Authenticator<Caller.User> authenticator;
    private final Admission admission;
    private final UserRateLimiter rateLimiter;
    private final BodyBufferPool buffers;

    ApiAuthenticator(
            Authenticator<Caller.User> authenticator,
            Admission admission,
            UserRateLimiter rateLimiter,
            BodyBufferPool buffers) {
        this.authenticator = authenticator;
        this.admission = admission;
        this.rateLimiter = rateLimiter;
        this.buffers = buffers;
    }

    /** @param key the access key that made the signature, or null if the request is not signed */
    @SuppressWarnings("ArrayRecordComponent") // bodies are not compared
    record SignedBody(byte[] content, @Nullable AccessKey<Caller.User> key) {
        Caller caller() {
            return key == null ? new Caller.Anonymous() : key.owner();
        }
    }

    SignedBody read(IncomingRequest incoming, HttpRequestState state, HttpRequestBody.Source source) {
        state.awaitAdmissionAsUnverified(admission);
        HttpRequestBody body =
                new HttpRequestBody(source, incoming.headers(), new PayloadSigningMode.Unsigned(), buffers);
        state.setBody(body);
        state.setCaller(new Caller.Anonymous());
        byte[] content = body.readFully(MAX_BYTES);
        if (!incoming.isSigned()) {
            return new SignedBody(content, null);
        }
        AccessKey<Caller.User> key = authenticator.authenticateQuery(
                new SignedRequest(incoming.method(), "", incoming.rawPath(), incoming.parameters(), incoming.headers()),
                content);
        state.setCaller(key.owner());
        if (!rateLimiter.admits(key.owner().id())) {
            throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
        }
        state.awaitAdmission(admission, key.owner());
        return new SignedBody(content, key);
    }
}
