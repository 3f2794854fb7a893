package dev.anvil.gateway.protocol.s3.website;

import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.springframework.http.HttpStatus;
import org.springframework.web.util.HtmlUtils;

/** The HTML page for an error, with the content of AWS's page. */
public final class WebsiteErrorPage {
    /** The header with the code of the error, which responses with an error document have, too. */
    public static final String CODE_HEADER = "x-amz-error-code";

    private WebsiteErrorPage() {}

    public static S3Response of(S3ErrorException error, String requestId) {
        SequencedMap<String, String> details = new LinkedHashMap<>();
        details.put("Code", error.code().code());
        details.put("Message", error.text());
        details.putAll(error.details());
        details.put("RequestId", requestId);
        // Clients choose the values, such as the key.
        String list = details.entrySet().stream()
                .map(detail ->
                        "<li>" + detail.getKey() + ": " + HtmlUtils.htmlEscape(detail.getValue(), "UTF-8") + "</li>\n")
                .collect(Collectors.joining());
        HttpStatus status = HttpStatus.valueOf(error.code().status());
        String title = status.value() + " " + status.getReasonPhrase();
        S3Response response = S3Response.status(status.value())
                .header("Content-Type", "text/html; charset=utf-8")
                .header(CODE_HEADER, error.code().code());
        for (Map.Entry<String, String> header : error.headers().entrySet()) {
            response = response.header(header.getKey(), header.getValue());
        }
        return response.text("<!DOCTYPE html>\n<html>\n<head><title>" + title + "</title></head>\n<body>\n<h1>" + title
                + "</h1>\n<ul>\n" + list + "</ul>\n</body>\n</html>\n");
    }
}
