package dev.anvil.console.object;

import dev.anvil.console.page.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Refuses to give content of users to the scripts of the console, which could insert it into a page. Browsers request
 * content themselves: for a download, an image or a frame.
 */
final class ScriptFetchGuard {
    private ScriptFetchGuard() {}

    static void refuseScripts(HttpServletRequest request) {
        if (request.getHeader("HX-Request") != null
                || isFetch(request.getHeader("Sec-Fetch-Dest"), request.getHeader("Sec-Fetch-Mode"))) {
            throw new ProblemException(
                    HttpStatus.FORBIDDEN, "Scripts cannot load this file", "Download it, or open it in a new tab.");
        }
    }

    /** Downloads by a link with the attribute {@code download} have no destination either, but navigate. */
    private static boolean isFetch(@Nullable String destination, @Nullable String mode) {
        return "empty".equals(destination) && !"navigate".equals(mode);
    }
}
