package dev.anvil.gateway.protocol.s3.website;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.protocol.s3.Dispatcher;
import dev.anvil.gateway.protocol.s3.RequestTarget;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.UrlEncoding;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Serves the pages of websites. Every object is read by an anonymous GetObject or HeadObject request, so a website
 * shows only what S3 shows without a signature. A page needs at most three of them: for the object, for the index
 * document of a folder with this name, and for the error document.
 */
public final class WebsiteHandler {
    private final BucketLookup buckets;
    private final Dispatcher dispatcher;

    public WebsiteHandler(BucketLookup buckets, Dispatcher dispatcher) {
        this.buckets = buckets;
        this.dispatcher = dispatcher;
    }

    /**
     * Returns a page, a redirect or an error page of the website. Throws if the bucket has none.
     *
     * @param context of an anonymous GetObject, HeadObject or preflight request
     * @param path decoded, without the slash at the beginning
     * @param resolved receives the request with its bucket
     */
    public S3Response handle(S3RequestContext context, String bucketName, String path, Consumer<S3Request> resolved)
            throws IOException {
        Bucket bucket = Optional.of(bucketName)
                .filter(BucketName::isValid)
                .flatMap(name -> buckets.find(new BucketName(name)))
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.NO_SUCH_BUCKET).with("BucketName", bucketName));
        if (context.operation() == S3Operation.PREFLIGHT_BUCKET) {
            return dispatcher.dispatch(context, new RequestTarget.OfBucket(bucket.name()), resolved);
        }
        Website website = Website.of(bucket)
                .orElseThrow(() ->
                        new S3ErrorException(S3ErrorCode.NO_SUCH_WEBSITE_CONFIGURATION).with("BucketName", bucketName));
        ObjectKey key = keyOf(bucket, website.keyOf(path));
        S3Request request = new S3Request.OfObject(context, bucket, key);
        resolved.accept(request);
        Optional<S3Response> forwarded = dispatcher.forward(request);
        if (forwarded.isPresent()) {
            return forwarded.get();
        }
        Optional<S3Response> redirect = redirect(context, website, path, RoutingRule.NO_ERROR);
        if (redirect.isPresent()) {
            return redirect.get();
        }
        try {
            return page(read(context, bucket, key));
        } catch (S3ErrorException e) {
            return errorPage(context, bucket, website, path, e);
        }
    }

    /** Objects can contain a URL to which a website redirects. */
    private static S3Response page(S3Response object) {
        return object.firstHeader("x-amz-website-redirect-location")
                .map(location -> S3Response.status(301).header("Location", location))
                .orElse(object);
    }

    private S3Response errorPage(
            S3RequestContext received, Bucket bucket, Website website, String path, S3ErrorException error)
            throws IOException {
        int status = error.code().status();
        // Conditions and ranges refer to the requested object.
        S3RequestContext context =
                received.withHeaders(received.headers().withoutPrefix("if-").withoutPrefix("range"));
        boolean isMissing = status == 404 || status == 403;
        if (isMissing && !path.isEmpty() && !path.endsWith("/") && exists(context, bucket, website.keyOf(path + "/"))) {
            return S3Response.status(302)
                    .header("Location", RoutingRule.onSameHost(UrlEncoding.encodePath(path) + "/"));
        }
        Optional<S3Response> redirect = redirect(context, website, path, status);
        if (redirect.isPresent()) {
            return redirect.get();
        }
        if (status / 100 == 4 && website.errorDocument().isPresent()) {
            try {
                S3Response document = read(
                        context, bucket, keyOf(bucket, website.errorDocument().get()));
                return document.withStatus(status)
                        .header(WebsiteErrorPage.CODE_HEADER, error.code().code());
            } catch (S3ErrorException _) {
                // The error of the page is more useful than that of the error document.
            }
        }
        return WebsiteErrorPage.of(error, context.requestId());
    }

    private static Optional<S3Response> redirect(
            S3RequestContext context, Website website, String path, int errorStatus) {
        return website.rule(path, errorStatus, context.origin().scheme())
                .map(rule -> S3Response.status(rule.redirectStatus())
                        .header("Location", rule.location(path, context.origin())));
    }

    private boolean exists(S3RequestContext context, Bucket bucket, String key) throws IOException {
        try {
            read(context, bucket, keyOf(bucket, key));
            return true;
        } catch (S3ErrorException _) {
            return false;
        }
    }

    /** The content is not read before the response is written. */
    private S3Response read(S3RequestContext context, Bucket bucket, ObjectKey key) throws IOException {
        return dispatcher.dispatch(context, new RequestTarget.OfObject(bucket.name(), key), _ -> {});
    }

    private static ObjectKey keyOf(Bucket bucket, String key) {
        return switch (RequestTarget.of(bucket.name().value(), key)) {
            case RequestTarget.OfObject object -> object.key();
            case RequestTarget.OfBucket _, RequestTarget.Account _ -> throw new IllegalStateException("an empty key");
        };
    }
}
