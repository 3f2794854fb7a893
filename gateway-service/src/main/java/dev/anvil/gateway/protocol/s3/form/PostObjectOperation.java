package dev.anvil.gateway.protocol.s3.form;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.body.BodyStream;
import dev.anvil.gateway.operation.body.FormUploadBody;
import dev.anvil.gateway.protocol.s3.CriticalHeaders;
import dev.anvil.gateway.protocol.s3.ExpectedBucketOwnerCheck;
import dev.anvil.gateway.protocol.s3.HandlerTable;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.signature.AnyRegionSetting;
import dev.anvil.signature.PostPolicySignatureVerifier;
import dev.anvil.signature.SigV2Setting;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Serves uploads by HTML forms: reads the fields, verifies the policy and its signature, and passes the file to the
 * handler of PutObject.
 */
@Component
final class PostObjectOperation implements S3OperationProvider {
    private final PostPolicySignatureVerifier<Caller.User> signatures;
    private final S3RequestAuthorizer authorizer;
    private final Supplier<S3OperationHandler> putHandler;
    private final BodyBufferPool buffers;

    /** The handler table is used lazily, because it contains this handler itself. */
    PostObjectOperation(
            AccessKeyResolver keys,
            AnyRegionSetting anyRegion,
            SigV2Setting sigV2,
            S3RequestAuthorizer authorizer,
            ObjectProvider<HandlerTable> handlers,
            BodyBufferPool buffers) {
        this.signatures = new PostPolicySignatureVerifier<>(keys, anyRegion, sigV2);
        this.authorizer = authorizer;
        this.putHandler =
                () -> handlers.getObject().find(S3Operation.PUT_OBJECT).orElseThrow();
        this.buffers = buffers;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(onBucket(S3Operation.POST_OBJECT, this::post));
    }

    private S3Response post(S3Request.OfBucket request) throws IOException {
        S3RequestContext context = request.context();
        try (BodyStream body = context.body().open()) {
            Form form = FormReader.read(body, context.header("content-type").orElse(""));
            FormPutObjectRequest put = FormPutObjectRequest.of(form);
            Caller signer = Caller.orAnonymous(
                    signatures.verify(form.fields(), context.origin().region()));
            PostPolicyCondition.Length bounds = checkPolicy(form, request, put, context.received());
            FormFileInputStream file = new FormFileInputStream(form.file(), bounds);
            try (FormUploadBody content = new FormUploadBody(
                    file,
                    maxFileBytes(context, form),
                    put.headers(),
                    buffers,
                    context.body().pace())) {
                S3Request.OfObject putRequest =
                        new S3Request.OfObject(putContext(context, put, signer, content), request.bucket(), put.key());
                authorizer.authorize(putRequest);
                ExpectedBucketOwnerCheck.require(putRequest);
                CriticalHeaders.requireRead(context);
                context.admitAs().accept(signer);
                S3Response stored = putHandler.get().handle(putRequest);
                body.digests();
                return FormResponse.of(form, request, put.key(), stored);
            }
        }
    }

    /** The bucket counts as a field, because it is part of the URL to which the form is sent. */
    private static PostPolicyCondition.Length checkPolicy(
            Form form, S3Request.OfBucket request, FormPutObjectRequest put, Instant now) {
        String policy = form.fields().get("policy");
        if (policy == null) {
            return PostPolicyCondition.Length.ANY;
        }
        Map<String, String> fields = new HashMap<>(form.fields());
        fields.put("bucket", request.bucket().name().value());
        fields.put("key", put.key().value());
        PostPolicy parsed = PostPolicy.parse(policy);
        parsed.check(fields, now);
        return parsed.length();
    }

    /** The file is followed at least by the final delimiter with two dashes. */
    private static long maxFileBytes(S3RequestContext context, Form form) {
        return Math.max(0, context.body().length().orElse(0) - form.bytesBeforeFile() - form.delimiterBytes());
    }

    private static S3RequestContext putContext(
            S3RequestContext context, FormPutObjectRequest put, Caller signer, FormUploadBody content) {
        return new S3RequestContext(
                context.requestId(),
                context.received(),
                S3Operation.PUT_OBJECT,
                context.origin(),
                put.headers(),
                context.parameters(),
                signer,
                content);
    }
}
