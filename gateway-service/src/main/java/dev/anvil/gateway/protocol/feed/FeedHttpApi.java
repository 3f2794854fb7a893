package dev.anvil.gateway.protocol.feed;

import static dev.anvil.s3.error.S3ErrorException.invalidArgument;

import dev.anvil.api.v1.EventPage;
import dev.anvil.api.v1.ReadEventsRequest;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.GrpcCallConditionKeys;
import dev.anvil.gateway.protocol.history.HistoryHttpApi;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.ServiceFailureConverter;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.ConnectionConditionKeys;
import dev.anvil.policy.ConditionContext;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.ProtoTimestamps;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.springframework.stereotype.Component;

/** Serves the {@link FeedApi} on the port of S3: {@code GET /BUCKET?anvil-events} returns JSON. */
@Component
final class FeedHttpApi implements S3OperationProvider {
    private static final List<String> PARAMETERS =
            List.of("anvil-events", "cursor", "since", "prefix", "limit", "wait");

    private final FeedApi feeds;
    private final AccessKeyResolver keys;
    private final InstantSource clock;

    FeedHttpApi(FeedApi feeds, AccessKeyResolver keys, InstantSource clock) {
        this.feeds = feeds;
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(S3OperationHandler.onBucket(S3Operation.READ_EVENTS, this::serve));
    }

    private S3Response serve(S3Request.OfBucket request) {
        requireSigV4Header(request.context());
        EventPage page = read(request, parse(request.context()), FeedApi.Reach.PAST);
        return HistoryHttpApi.json(page).header("Cache-Control", "no-store");
    }

    /** Signature version 2 does not cover the prefix, and a presigned URL could be used beyond its expiry. */
    static void requireSigV4Header(S3RequestContext context) {
        if (context.isPresigned() || context.usesSigV2()) {
            throw new S3ErrorException(
                    S3ErrorCode.UNSUPPORTED_SIGNATURE,
                    "The change feed needs AWS4-HMAC-SHA256 in the header Authorization.");
        }
    }

    /** Reads with the caller, the bucket and the prefix of an HTTP request. */
    EventPage read(S3Request.OfBucket request, ReadEventsRequest.Builder options, FeedApi.Reach reach) {
        S3RequestContext context = request.context();
        options.setBucket(request.bucket().name().value())
                .setPrefix(context.parameter("prefix").orElse(""));
        try {
            return feeds.read(() -> authenticateAgain(context), context.suspension(), options.build(), reach);
        } catch (ServiceFailure e) {
            throw ServiceFailureConverter.translate(e);
        }
    }

    /** Has the condition keys of a gRPC call, so that a parameter such as {@code delimiter} cannot satisfy a policy. */
    private ApiCaller authenticateAgain(S3RequestContext context) {
        Caller.User user = keys.findAgain(context.user(), context.headers().get("x-amz-security-token"));
        ConditionContext conditionKeys = new GrpcCallConditionKeys(
                new ConnectionConditionKeys(
                        context.origin().clientAddress(), context.origin().scheme(), clock.instant()),
                context.headers().all("user-agent"));
        return ApiCaller.ofSession(user, user.accessKeyId(), List.of(), keys, conditionKeys);
    }

    /** Refuses unknown parameters, because a reader with a misspelled cursor would silently skip events. */
    private static ReadEventsRequest.Builder parse(S3RequestContext context) {
        for (QueryParameters.Parameter parameter : context.parameters().all()) {
            String name = parameter.name();
            if (!PARAMETERS.contains(name) || context.parameters().values(name).size() > 1) {
                throw invalidArgument(
                        "The parameter is unknown or repeated. Please use " + String.join(", ", PARAMETERS) + ".",
                        name);
            }
        }
        if (context.parameters().contains("cursor") && context.parameters().contains("since")) {
            throw invalidArgument("Please send either 'cursor' or 'since'.", "since");
        }
        ReadEventsRequest.Builder options = ReadEventsRequest.newBuilder()
                .setLimit(number(context, "limit"))
                .setWaitSeconds(number(context, "wait"));
        context.parameter("cursor").ifPresent(options::setCursor);
        context.parameter("since").ifPresent(text -> options.setSince(ProtoTimestamps.message(time(text))));
        return options;
    }

    private static int number(S3RequestContext context, String name) {
        String text = context.parameter(name).orElse("0");
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            throw invalidArgument("'" + name + "' must be a whole number.", name, text);
        }
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException _) {
            throw invalidArgument("'since' must be a time such as 2026-12-24T18:00:00Z.", "since", text);
        }
    }
}
