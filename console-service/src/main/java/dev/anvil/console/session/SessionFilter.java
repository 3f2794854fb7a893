package dev.anvil.console.session;

import dev.anvil.console.limit.RequestMemoryLimiter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.web.filter.OncePerRequestFilter;

/** Refuses requests of other sites, and redirects requests without a session to the sign-in page. */
final class SessionFilter extends OncePerRequestFilter {
    /** The only paths that need no session. */
    private static final List<String> PUBLIC_PATHS =
            List.of("/assets/", "/sign-in", "/actuator/health/", "/favicon.ico");

    /** Sufficient for a selection of a thousand keys of average length. */
    private static final long MAX_BODY_BYTES = 512 << 10;

    /** Content of this size is a part of the memory that each connection has. */
    private static final long MAX_PUBLIC_BODY_BYTES = 16 << 10;

    /** The text of a form or of JSON, its parts, and the request that the console sends in turn. */
    private static final int MEMORY_PER_BODY_BYTE = 8;

    /** The two routes that pass the body on as a stream, so that its size does not matter. */
    private static final Pattern UPLOAD_PATH = Pattern.compile("/buckets/[^/]+/uploads/(whole|[^/]+/[0-9]+)");

    private final SessionCookies cookies;
    private final UserNameLookup users;
    private final RequestMemoryLimiter memory;

    /** @param memory the memory for large forms */
    SessionFilter(SessionCookies cookies, UserNameLookup users, RequestMemoryLimiter memory) {
        this.cookies = cookies;
        this.users = users;
        this.memory = memory;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (!SameOriginCheck.allows(request)) {
            refuse(response, HttpServletResponse.SC_FORBIDDEN, "The request does not come from a page of the console.");
            return;
        }
        boolean isPublic = isPublic(request.getServletPath());
        boolean isUpload = isUpload(request.getMethod(), request.getServletPath());
        if (!isUpload && isTooLarge(request, isPublic ? MAX_PUBLIC_BODY_BYTES : MAX_BODY_BYTES)) {
            refuse(response, HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE, "Too much at once. Select fewer files.");
            return;
        }
        Optional<ConsoleSession> session = cookies.find(request, response);
        session.ifPresent(found -> {
            found.addTo(request);
            RequestMemoryLimiter.setUser(request, () -> users.qualifiedName(found));
        });
        if (session.isPresent() || isPublic) {
            long bytes = isUpload ? 0 : request.getContentLengthLong();
            if (bytes > MAX_PUBLIC_BODY_BYTES && !memory.tryReserve(request, bytes * MEMORY_PER_BODY_BYTE)) {
                refuse(response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, "The console is busy. Try again soon.");
                return;
            }
            chain.doFilter(request, response);
            return;
        }
        if (request.getHeader("HX-Request") != null) {
            // htmx would insert the sign-in page into the present one.
            response.setHeader("HX-Redirect", "/sign-in");
            response.setStatus(HttpServletResponse.SC_NO_CONTENT);
        } else if (request.getMethod().equals("GET")
                && String.valueOf(request.getHeader("Accept")).contains("text/html")) {
            String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
            response.sendRedirect(
                    "/sign-in?to=" + URLEncoder.encode(request.getRequestURI() + query, StandardCharsets.UTF_8));
        } else {
            refuse(response, HttpServletResponse.SC_UNAUTHORIZED, "Your session has ended. Sign in again.");
        }
    }

    private static boolean isTooLarge(HttpServletRequest request, long limit) {
        return request.getContentLengthLong() > limit || request.getHeader("Transfer-Encoding") != null;
    }

    static boolean isUpload(String method, String path) {
        return method.equals("PUT") && UPLOAD_PATH.matcher(path).matches();
    }

    private static void refuse(HttpServletResponse response, int status, String reason) throws IOException {
        response.setStatus(status);
        response.setContentType("text/plain;charset=UTF-8");
        response.getWriter().write(reason);
    }

    private static boolean isPublic(String path) {
        return PUBLIC_PATHS.stream().anyMatch(path::startsWith);
    }
}
