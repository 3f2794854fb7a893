package dev.anvil.gateway.security.accesslog;

import dev.anvil.model.ConsoleUserAgent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the reads with which the console builds its pages out of the recent requests. The access log has them. */
public final class ConsoleRequestFilter {
    private static final List<String> READS = List.of("Get", "Head", "List", "Describe", "Diff", "Find");

    private ConsoleRequestFilter() {}

    /** Changes, failures and reads of content are never omitted, because any client can claim to be the console. */
    public static boolean omits(@Nullable String userAgent, String operation, int status) {
        if (userAgent == null || !userAgent.startsWith(ConsoleUserAgent.PREFIX)) {
            return false;
        }
        // A setting that is off has the status 404, and DescribeBucket asks for the permissions of the person.
        boolean expected = status < 400 || status == 404 || (status == 403 && operation.equals("DescribeBucket"));
        return expected && !operation.equals("GetObject") && READS.stream().anyMatch(operation::startsWith);
    }
}
