package dev.anvil.console.limit;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;

/**
 * Receives small forms while their connections still count as incomplete. A client that sends a form slowly is
 * therefore disconnected when others need a connection, and cannot keep them from signing in.
 */
final class FormBufferingValve extends ConnectionActivityValve {
    /** The largest form that needs no reservation, and the largest one without a session. */
    static final int SMALL_FORM_BYTES = 16 << 10;

    private static final String FORM = "application/x-www-form-urlencoded";

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        // Tomcat ignores the case of the type.
        if (String.valueOf(request.getContentType()).regionMatches(true, 0, FORM, 0, FORM.length())) {
            // That of all pages. Without it, Tomcat would assume another one.
            request.setCharacterEncoding("UTF-8");
            // A form without a length can have any size. It is refused later, without being read.
            long length = request.getContentLengthLong();
            if (length >= 0 && length <= SMALL_FORM_BYTES && !receive(request)) {
                response.sendError(HttpServletResponse.SC_BAD_REQUEST);
                return;
            }
        }
        super.invoke(request, response);
    }

    /** Returns whether the form is complete and valid. */
    private static boolean receive(Request request) {
        try {
            request.getParameterMap();
            return true;
        } catch (IllegalStateException _) {
            return false;
        }
    }
}
