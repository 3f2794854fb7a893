package dev.anvil.gateway.s3.form;

import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3Response;
import dev.anvil.gateway.s3.S3Response.Header;
import dev.anvil.model.ObjectKey;
import dev.anvil.s3.xml.UrlEncoding;
import java.util.Optional;
import java.util.regex.Pattern;

/** The response to a form upload: a redirect, a document or an empty response, as the form specifies. */
final class FormResponse {
    private static final Pattern REDIRECT_URL = Pattern.compile("https?://[^\\s\\p{Cntrl}]+");

    private FormResponse() {}

    static S3Response of(Form form, S3Request.OfBucket request, ObjectKey key, S3Response stored) {
        String bucket = request.bucket().name().value();
        String etag = header(stored, "ETag").orElse("");
        String location =
                request.context().origin().url().replaceFirst("/+$", "") + "/" + UrlEncoding.encodePath(key.value());
        Optional<String> redirect = form.field("success_action_redirect")
                .or(() -> form.field("redirect"))
                .filter(url -> REDIRECT_URL.matcher(url).matches());
        if (redirect.isPresent()) {
            String query = "bucket=" + UrlEncoding.encode(bucket) + "&key=" + UrlEncoding.encode(key.value()) + "&etag="
                    + UrlEncoding.encode(etag);
            return withHeadersOf(S3Response.status(303), stored)
                    .header("Location", redirect.get() + (redirect.get().contains("?") ? "&" : "?") + query);
        }
        return switch (form.field("success_action_status").orElse("")) {
            case "200" -> withHeadersOf(S3Response.ok(), stored).header("Location", location);
            case "201" ->
                withHeadersOf(S3Response.status(201), stored)
                        .header("Location", location)
                        .xml(xml -> xml.open("PostResponse")
                                .element("Location", location)
                                .element("Bucket", bucket)
                                .element("Key", key.value())
                                .element("ETag", etag)
                                .close());
            default -> withHeadersOf(S3Response.noContent(), stored).header("Location", location);
        };
    }

    private static S3Response withHeadersOf(S3Response response, S3Response stored) {
        S3Response result = response;
        for (Header header : stored.headers()) {
            result = result.header(header.name(), header.value());
        }
        return result;
    }

    private static Optional<String> header(S3Response response, String name) {
        return response.headers().stream()
                .filter(header -> header.name().equalsIgnoreCase(name))
                .map(Header::value)
                .findFirst();
    }
}
