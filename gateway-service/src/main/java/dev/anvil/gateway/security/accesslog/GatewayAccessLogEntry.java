package dev.anvil.gateway.security.accesslog;

import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.Denial;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * An entry of the access log for one completed request. Unknown values are {@code -}.
 *
 * @param path encoded, because a key may contain any character
 * @param status the HTTP status
 * @param code the S3 error code
 * @param denial null unless policies have denied the request
 */
public record GatewayAccessLogEntry(
        String id,
        String client,
        String caller,
        String method,
        String path,
        String operation,
        int status,
        String code,
        long receivedBytes,
        long sentBytes,
        long nanos,
        @Nullable Denial denial) {
    public static final String UNKNOWN = "-";

    private static final int MAX_REASON = 300;
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");
    private static final Logger ACCESS = LoggerFactory.getLogger("dev.anvil.gateway.access");

    public static String callerName(Caller caller) {
        return switch (caller) {
            case Caller.Anonymous _ -> "anonymous";
            case Caller.User user -> user.tenant().name() + "/" + user.name();
        };
    }

    /** Logs a message for humans and the same values as fields for structured logs. */
    public void write() {
        long micros = TimeUnit.NANOSECONDS.toMicros(nanos);
        LoggingEventBuilder event = ACCESS.atInfo();
        String why = "";
        if (denial != null) {
            // Policies can name their statements with any characters.
            String reason = CONTROL_CHARACTERS.matcher(denial.reason().text()).replaceAll(" ");
            why = denial.action() + " is denied: " + reason.substring(0, Math.min(reason.length(), MAX_REASON));
            event = event.addKeyValue("denial", why);
        }
        event.addKeyValue("client", client)
                .addKeyValue("caller", caller)
                .addKeyValue("method", method)
                .addKeyValue("path", path)
                .addKeyValue("operation", operation)
                .addKeyValue("status", status)
                .addKeyValue("code", code)
                .addKeyValue("received", receivedBytes)
                .addKeyValue("sent", sentBytes)
                .addKeyValue("micros", micros)
                .log(id + " " + client + " " + caller + " " + method + " " + path + " " + operation + " " + status + " "
                        + code + " " + receivedBytes + " " + sentBytes + " " + micros + " us"
                        + (why.isEmpty() ? "" : " (" + why + ")"));
    }
}
