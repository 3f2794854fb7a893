package dev.anvil.gateway.protocol.history;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.GrpcCallConditionKeys;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.ServiceFailureConverter;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.ConnectionConditionKeys;
import dev.anvil.model.BucketName;
import dev.anvil.policy.ConditionContext;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Serves the {@link HistoryApi} on the port of S3: {@code POST /BUCKET?anvil-history=METHOD} with JSON. */
@Component
public final class HistoryHttpApi implements S3OperationProvider {
    /** The longest request has a prefix and a page token. */
    private static final int MAX_REQUEST_BYTES = 16 << 10;

    private static final Set<String> ON_ACCOUNT = Set.of("ListDeletedBuckets", "UndeleteBucket");
    private static final JsonFormat.Printer PRINTER = JsonFormat.printer().alwaysPrintFieldsWithNoPresence();

    private final HistoryApi history;
    private final AccessKeyResolver keys;

    HistoryHttpApi(HistoryApi history, AccessKeyResolver keys) {
        this.history = history;
        this.keys = keys;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                S3OperationHandler.onBucket(
                        S3Operation.BUCKET_HISTORY,
                        request -> serve(request.context(), request.bucket().name())),
                S3OperationHandler.onAccount(S3Operation.ACCOUNT_HISTORY, request -> serve(request.context(), null)));
    }

    private S3Response serve(S3RequestContext context, @Nullable BucketName bucket) {
        if (context.isPresigned() || context.usesSigV2()) {
            throw new S3ErrorException(
                    S3ErrorCode.UNSUPPORTED_SIGNATURE,
                    "This API needs AWS4-HMAC-SHA256 in the header Authorization, which can cover the method and the body.");
        }
        String name = context.parameter("anvil-history").orElse("");
        HistoryApi.HistoryMethod<?, ?> method =
                history.find(name).orElseThrow(() -> invalid("The history API has no method '" + name + "'."));
        if (ON_ACCOUNT.contains(name) != (bucket == null)) {
            throw invalid(name + " must be sent to the path " + (bucket == null ? "of a bucket." : "/."));
        }
        Message request = parse(method, context.body().readFully(MAX_REQUEST_BYTES), bucket);
        try {
            return json(method.call(callerOf(context), request));
        } catch (ServiceFailure e) {
            throw translate(e);
        }
    }

    /** Returns a response with the JSON form of a message. */
    public static S3Response json(Message message) {
        return S3Response.ok().header("Content-Type", "application/json").document(out -> print(message, out));
    }

    private static void print(Message response, OutputStream out) throws IOException {
        Writer json = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        PRINTER.appendTo(response, json);
        json.write('\n');
        json.flush();
    }

    private static Message parse(HistoryApi.HistoryMethod<?, ?> method, byte[] body, @Nullable BucketName bucket) {
        Message.Builder request = method.emptyRequest().toBuilder();
        String json = new String(body, StandardCharsets.UTF_8);
        try {
            JsonFormat.parser().merge(json.isBlank() ? "{}" : json, request);
        } catch (InvalidProtocolBufferException e) {
            throw invalid(
                    "The body is not a valid " + request.getDescriptorForType().getName() + ": " + e.getMessage());
        }
        if (bucket != null) {
            FieldDescriptor field = request.getDescriptorForType().findFieldByName("bucket");
            if (!List.of("", bucket.value()).contains(String.valueOf(request.getField(field)))) {
                throw invalid("The body names another bucket than the URL.");
            }
            request.setField(field, bucket.value());
        }
        return request.build();
    }

    /** Has the condition keys of a gRPC call, so that both APIs decide alike. */
    private ApiCaller callerOf(S3RequestContext context) {
        ConditionContext conditionKeys = new GrpcCallConditionKeys(
                new ConnectionConditionKeys(
                        context.origin().clientAddress(), context.origin().scheme(), context.received()),
                context.headers().all("user-agent"));
        return ApiCaller.ofSession(context.user(), context.user().accessKeyId(), List.of(), keys, conditionKeys);
    }

    /** Keeps the messages of refusals, which S3 replaces with those of AWS. */
    private static S3ErrorException translate(ServiceFailure failure) {
        S3ErrorException error = ServiceFailureConverter.translate(failure);
        return switch (failure.kind()) {
            case UNAVAILABLE, UNAUTHENTICATED, LOST, INTERNAL -> error;
            case NOT_FOUND ->
                new S3ErrorException(
                        error.code() == S3ErrorCode.INTERNAL_ERROR ? S3ErrorCode.NO_SUCH_KEY : error.code(),
                        failure.message(),
                        failure);
            default ->
                new S3ErrorException(
                        failure.is(RefusalReason.ALREADY_EXISTS) || failure.is(RefusalReason.LIMIT_EXCEEDED)
                                ? S3ErrorCode.INVALID_BUCKET_STATE
                                : error.code(),
                        failure.message(),
                        failure);
        };
    }

    private static S3ErrorException invalid(String message) {
        return new S3ErrorException(S3ErrorCode.INVALID_REQUEST, message);
    }
}
