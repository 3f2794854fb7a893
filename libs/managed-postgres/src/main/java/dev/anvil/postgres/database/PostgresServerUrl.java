package dev.anvil.postgres.database;

import dev.anvil.model.CommandFailure;
import dev.anvil.runtime.setting.PostgresUrl;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of a server, from which those of its databases are derived.
 *
 * @param server the URL up to the port, including the password
 * @param database the one to connect to before others exist
 * @param options empty, or the query with its question mark
 */
public record PostgresServerUrl(String server, String database, String options) {
    private static final Pattern URL =
            Pattern.compile("(postgres(?:ql)?://[^/?@#\\s]+@[^/?@#\\s]+)(?:/([^/?@#\\s]*))?([?][^#\\s]*)?");

    public static PostgresServerUrl parse(String text) {
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            throw new CommandFailure("write the URL as postgres://USER:PASSWORD@HOST:PORT, with special characters of"
                    + " the password URL-encoded");
        }
        PostgresServerUrl parsed = new PostgresServerUrl(
                url.group(1),
                url.group(2) == null || url.group(2).isEmpty() ? "postgres" : url.group(2),
                url.group(3) == null ? "" : url.group(3));
        PostgresUrl _ = PostgresUrl.parse("URL", parsed.of(parsed.database));
        return parsed;
    }

    String of(String name) {
        return server + "/" + name + options;
    }

    /** Returns the hosts and ports, without the password. */
    @Override
    public String toString() {
        return server.substring(server.lastIndexOf('@') + 1);
    }
}
