package dev.anvil.gateway.background.alert;

import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.UrlValidator;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A webhook or mailbox that is told of problems.
 *
 * @param token sent as a bearer token; may be empty, like the user and the password
 * @param delay how long a problem must last before it is told, and how long it must be absent before its end is
 * @param mayBeLocal whether it is from the operator's variables, and may therefore have any address
 */
record AlertReceiver(
        String name,
        AlertFormat format,
        URI url,
        String token,
        String user,
        String password,
        String from,
        List<String> to,
        Duration delay,
        boolean mayBeLocal) {
    private static final String PREFIX = "ANVIL_ALERT_";

    static final StoredSettingSchema<AlertReceiver> TYPE = new StoredSettingSchema<>(
            "alert",
            true,
            PREFIX,
            List.of("url", "format", "token", "user", "password", "from", "to", "delay"),
            Set.of("token", "password"),
            setting -> parse(setting, false));

    /** Longer than the restart of a node usually takes. */
    private static final Duration DEFAULT_DELAY = Duration.ofMinutes(2);

    private static final Pattern MAILBOX = Pattern.compile("[\\w.+'=-]+@[\\w.-]+");

    static AlertReceiver parse(StoredSetting setting, boolean mayBeLocal) {
        URI url = url(setting.field("url"));
        AlertFormat format = format(setting.field("format"), url);
        for (String unused : format == AlertFormat.MAIL ? List.of("token") : List.of("from", "to")) {
            require(setting.field(unused).isEmpty(), unused, "set", "the format " + format + " does not use it");
        }
        String token = setting.field("token");
        String user = setting.field("user");
        String password = setting.field("password");
        require(
                token.chars().allMatch(c -> c >= ' ' && c <= '~'),
                "token",
                "not valid in a header",
                "give printable ASCII characters");
        require(
                user.isEmpty() == password.isEmpty(),
                user.isEmpty() ? "user" : "password",
                "not set",
                "give both a user and a password, or neither");
        List<String> to = List.of();
        String from = setting.field("from");
        if (format == AlertFormat.MAIL) {
            to = Arrays.stream(setting.field("to").split(",", -1))
                    .map(each -> mailbox("to", each))
                    .toList();
            String usual = MAILBOX.matcher(user).matches() ? user : to.getFirst();
            from = from.isEmpty() ? usual : mailbox("from", from);
        }
        return new AlertReceiver(
                setting.id(), format, url, token, user, password, from, to, delay(setting.field("delay")), mayBeLocal);
    }

    /** The messages do not repeat the URL, which is often a secret. */
    private static URI url(String text) {
        require(
                UrlValidator.isValid(text, "http", "https", "smtp", "smtps"),
                "url",
                "not a valid address",
                "begin it with https://, http://, smtp:// or smtps://");
        URI url = URI.create(text);
        require(url.getPort() <= 0xffff, "url", "an address with the port " + url.getPort(), "give one up to 65535");
        require(url.getUserInfo() == null, "url", "an address with a user", "give the user and the password apart");
        return url;
    }

    private static AlertFormat format(String name, URI url) {
        boolean isMail = url.getScheme().startsWith("smtp");
        List<AlertFormat> possible = Arrays.stream(AlertFormat.values())
                .filter(format -> (format == AlertFormat.MAIL) == isMail)
                .toList();
        return possible.stream()
                .filter(format -> name.isEmpty()
                        ? format.isUsualFor(url)
                        : format.toString().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        invalid("format", name.isEmpty() ? "not set" : "'" + name + "'", "give one of " + possible));
    }

    private static String mailbox(String field, String text) {
        require(
                MAILBOX.matcher(text.strip()).matches(),
                field,
                "'" + text + "'",
                "give an address such as ops@example.com");
        return text.strip();
    }

    private static Duration delay(String text) {
        return text.isEmpty()
                ? DEFAULT_DELAY
                : HumanDurationFormat.parse(text)
                        .orElseThrow(() -> invalid("delay", "'" + text + "'", "give a duration such as 5m"));
    }

    private static void require(boolean valid, String field, String value, String fix) {
        if (!valid) {
            throw invalid(field, value, fix);
        }
    }

    private static InvalidSettingException invalid(String field, String value, String fix) {
        return new InvalidSettingException(PREFIX + field.toUpperCase(Locale.ROOT), value, fix);
    }

    /** Identifies who reads the messages. After a change of the address, all problems are told again. */
    String key() {
        return Hashes.sha256Hex(name + " " + format + " " + url + " " + to);
    }

    /** Does not contain the secrets. */
    @Override
    public String toString() {
        return name;
    }
}
