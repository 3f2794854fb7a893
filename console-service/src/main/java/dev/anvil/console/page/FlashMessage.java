package dev.anvil.console.page;

import jakarta.servlet.http.HttpServletResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;

/**
 * A short message that the browser shows after the response, also if the response is a redirect. It is passed in a
 * cookie that the page's script reads and deletes.
 */
public final class FlashMessage {
    static final String COOKIE = "anvil_notice";
    private static final int MAX_CHARACTERS = 400;
    private static final Duration LIFETIME = Duration.ofSeconds(30);

    private FlashMessage() {}

    public static void success(HttpServletResponse response, String text) {
        add(response, "success", text);
    }

    public static void problem(HttpServletResponse response, String text) {
        add(response, "problem", text);
    }

    private static void add(HttpServletResponse response, String kind, String text) {
        String shown = text.length() > MAX_CHARACTERS ? text.substring(0, MAX_CHARACTERS) + "…" : text;
        String value =
                URLEncoder.encode(kind + ":" + shown, StandardCharsets.UTF_8).replace("+", "%20");
        response.addHeader(
                HttpHeaders.SET_COOKIE,
                ResponseCookie.from(COOKIE, value)
                        .path("/")
                        .sameSite("Strict")
                        .maxAge(LIFETIME)
                        .build()
                        .toString());
    }
}
