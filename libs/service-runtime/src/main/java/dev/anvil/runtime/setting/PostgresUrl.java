package dev.anvil.runtime.setting;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A database URL of the form {@code postgres://user:password@host:port/name?options} with URL-encoded parts, converted
 * for JDBC. Several hosts separated by commas are a primary and its standbys; connections go to the current primary.
 */
public record PostgresUrl(String jdbcUrl, String user, String password) {
    private static final String TARGET = "targetServerType";
    private static final Pattern URL =
            Pattern.compile("postgres(ql)?://(?<authority>[^/?#\\s]+)(?<path>/[^/?#\\s]+)([?](?<query>[^#\\s]*))?");
    private static final Pattern PASSWORD_OPTION = Pattern.compile("(?i)(password=)[^&]*");
    private static final int DEFAULT_PORT = 5432;
    private static final Pattern HOST = Pattern.compile("([A-Za-z0-9._-]+|\\[[0-9a-fA-F:.]+])(:[0-9]{1,5})?");

    /**
     * The form that {@code anvil up} generates. While the included server is down, any user of the machine can listen
     * on its port. Unless SCRAM is required, the driver sends the password to that program, and believes its answers.
     * The option is not in the URL itself, because {@code psql} has another name for it.
     */
    private static final Pattern INCLUDED_SERVER =
            Pattern.compile("postgres://anvil:[0-9a-f]{64}@127[.]0[.]0[.]1:[0-9]+/\\w+");

    public static PostgresUrl parse(String variable, String text) {
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            throw invalid(
                    variable,
                    text.strip().startsWith("postgres")
                            ? "has no host or no database"
                            : "does not begin with postgres://");
        }
        String authority = url.group("authority");
        int atSign = authority.lastIndexOf('@');
        String[] credentials = (atSign < 0 ? "" : authority.substring(0, atSign)).split(":", 2);
        List<String> hosts = new ArrayList<>();
        for (String host : authority.substring(atSign + 1).split(",", -1)) {
            hosts.add(withPort(variable, host));
        }
        // The message of the driver about an invalid URL would contain the options, which can be passwords.
        String _ = decoded(variable, url.group("path") + Objects.toString(url.group("query"), ""));
        PostgresUrl parsed = new PostgresUrl(
                "jdbc:postgresql://" + String.join(",", hosts) + url.group("path")
                        + options(url.group("query"), hosts.size() > 1),
                decoded(variable, credentials[0]),
                credentials.length < 2 ? "" : decoded(variable, credentials[1]));
        boolean isIncluded = INCLUDED_SERVER.matcher(url.group()).matches();
        return isIncluded ? parsed.withOption("requireAuth", "scram-sha-256").withOption("sslmode", "disable") : parsed;
    }

    /** Returns the URL with an option that replaces one of the same name. Neither part may need URL encoding. */
    public PostgresUrl withOption(String name, String value) {
        return new PostgresUrl(jdbcUrl + (jdbcUrl.contains("?") ? "&" : "?") + name + "=" + value, user, password);
    }

    private static String withPort(String variable, String host) {
        if (!HOST.matcher(host).matches()) {
            throw invalid(variable, "has an invalid host");
        }
        boolean hasPort = host.lastIndexOf(':') > host.lastIndexOf(']');
        int port = hasPort ? Integer.parseInt(host.substring(host.lastIndexOf(':') + 1)) : DEFAULT_PORT;
        if (port < 1 || port > 65_535) {
            throw invalid(variable, "has an invalid port");
        }
        return hasPort ? host : host + ":" + DEFAULT_PORT;
    }

    private static String options(@Nullable String query, boolean severalHosts) {
        String existing = query == null ? "" : query;
        if (!severalHosts || existing.contains(TARGET)) {
            return existing.isEmpty() ? "" : "?" + existing;
        }
        return "?" + existing + (existing.isEmpty() ? "" : "&") + TARGET + "=primary";
    }

    private static String decoded(String variable, String encoded) {
        try {
            // URLDecoder would replace a plus by a space, but in this part of a URL it stands for itself.
            return URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw invalid(variable, "has an invalid % encoding");
        }
    }

    /** The message does not contain the value, because it includes a password. */
    private static InvalidSettingException invalid(String variable, String problem) {
        return new InvalidSettingException(
                variable,
                "a URL that " + problem,
                "write it as postgres://USER:PASSWORD@HOST:PORT/DATABASE, with special characters of the password URL-encoded");
    }

    /** Contains no password, also not one of the options {@code password} and {@code sslpassword}. */
    @Override
    public String toString() {
        return PASSWORD_OPTION.matcher(jdbcUrl).replaceAll("$1***");
    }
}
