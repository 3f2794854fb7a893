package dev.anvil.gateway.protocol.s3;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.ListingLimiter;
import dev.anvil.model.BucketName;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Looks up the bucket of a request, authorizes the caller and calls the handler. The body is not read before that. */
@Component
public final class Dispatcher {
    private final HandlerTable handlers;
    private final BucketLookup buckets;
    private final S3RequestAuthorizer authorizer;
    private final ListingLimiter listings;
    private final List<RequestGate> gates;
    private final List<RequestForwarder> forwarders;

    public Dispatcher(
            HandlerTable handlers,
            BucketLookup buckets,
            S3RequestAuthorizer authorizer,
            ListingLimiter listings,
            List<RequestGate> gates,
            List<RequestForwarder> forwarders) {
        this.gates = List.copyOf(gates);
        this.forwarders = List.copyOf(forwarders);
        this.handlers = handlers;
        this.buckets = buckets;
        this.authorizer = authorizer;
        this.listings = listings;
    }

    /** @param resolved receives the request with its bucket before the caller is authorized */
    public S3Response dispatch(S3RequestContext context, RequestTarget target, Consumer<S3Request> resolved)
            throws IOException {
        CriticalHeaders.refuseUnknownExtensions(context);
        PointInTimeBucket past = switch (target) {
            case RequestTarget.Account _ -> null;
            case RequestTarget.OfBucket bucket ->
                PointInTimeBucket.of(bucket.bucket(), context).orElse(null);
            case RequestTarget.OfObject object ->
                PointInTimeBucket.of(object.bucket(), context).orElse(null);
        };
        S3Request present = resolve(context, target);
        resolved.accept(present);
        S3Request request = past == null ? present : inThePast(present, past);
        authorizer.authorize(request);
        ExpectedBucketOwnerCheck.require(request);
        Optional<S3Response> forwarded = forward(request);
        if (forwarded.isPresent()) {
            context.headers().markAllRead();
            return forwarded.get();
        }
        gates.forEach(gate -> gate.check(request));
        S3OperationHandler handler =
                handlers.find(context.operation()).orElseThrow(() -> notImplemented(context.operation()));
        try {
            return context.operation().isListing() && !context.operation().waitsForEvents()
                    ? listings.run(
                            ClientIdentity.of(context.caller(), context.isPresigned()), () -> handler.handle(request))
                    : handler.handle(request);
        } catch (ServiceFailure e) {
            throw S3ErrorExtraElements.of(request).addTo(ServiceFailureConverter.translate(e));
        } catch (S3ErrorException e) {
            throw S3ErrorExtraElements.of(request).addTo(e);
        }
    }

    /** Returns empty if this gateway must serve the request. */
    public Optional<S3Response> forward(S3Request request) throws IOException {
        for (RequestForwarder forwarder : forwarders) {
            Optional<S3Response> response = forwarder.forward(request);
            if (response.isPresent()) {
                return response;
            }
        }
        return Optional.empty();
    }

    private S3Request resolve(S3RequestContext context, RequestTarget target) {
        return switch (target) {
            case RequestTarget.Account _ -> new S3Request.OfAccount(context);
            case RequestTarget.OfBucket bucketTarget ->
                context.operation().level() == ResourceLevel.NEW_BUCKET
                        ? new S3Request.OfNewBucket(context, bucketTarget.bucket())
                        : new S3Request.OfBucket(context, find(bucketTarget.bucket()));
            case RequestTarget.OfObject objectTarget ->
                new S3Request.OfObject(context, find(objectTarget.bucket()), objectTarget.key());
        };
    }

    private S3Request inThePast(S3Request present, PointInTimeBucket past) {
        S3RequestContext context = present.context();
        past.requireRead(context.operation());
        return switch (present) {
            case S3Request.OfBucket request -> {
                authorizer.authorizePast(request);
                yield new S3Request.OfBucket(context, past.viewOf(request.bucket()));
            }
            case S3Request.OfObject request -> {
                authorizer.authorizePast(context, request.bucket(), request.key());
                yield new S3Request.OfObject(context, past.viewOf(request.bucket()), request.key());
            }
            case S3Request.OfAccount _, S3Request.OfNewBucket _ ->
                throw new IllegalStateException(context.operation() + " does not read a bucket");
        };
    }

    private Bucket find(BucketName name) {
        return buckets.find(PointInTimeBucket.presentName(name))
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.NO_SUCH_BUCKET).with("BucketName", name.value()));
    }

    private static S3ErrorException notImplemented(S3Operation operation) {
        return new S3ErrorException(S3ErrorCode.NOT_IMPLEMENTED, operation.apiName() + " is not implemented.");
    }
}
