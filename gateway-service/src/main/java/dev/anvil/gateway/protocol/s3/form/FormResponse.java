package dev.anvil.gateway.protocol.s3.form;

import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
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
        String etag = stored.firstHeader("ETag").orElse("");
        String location =
                request.context().origin().url().replaceFirst("/+$", "") + "/" + UrlEncoding.encodePath(key.value());
        Optional<String> redirect = form.field("success_action_redirect")
                .or(() -> form.field("redirect"))
                .filter(url -> REDIRECT_URL.matcher(url).matches());
        if (redirect.isPresent()) {
            String query = "bucket=" + UrlEncoding.encode(bucket) + "&key=" + UrlEncoding.encode(key.value()) + "&etag="
                    + UrlEncoding.encode(etag);
            return stored.withStatus(303)
                    .header("Location", redirect.get() + (redirect.get().contains("?") ? "&" : "?") + query);
        }
        return switch (form.field("success_action_status").orElse("")) {
            case "200" -> stored.withStatus(200).header("Location", location);
            case "201" ->
                stored.withStatus(201)
                        .header("Location", location)
                        .xml(xml -> xml.open("PostResponse")
                                .element("Location", location)
                                .element("Bucket", bucket)
                                .element("Key", key.value())
                                .element("ETag", etag)
                                .close());
            default -> stored.withStatus(204).header("Location", location);
        };
    }
}
