package dev.anvil.runtime.setting;

import dev.anvil.model.EditDistance;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A name that looks like that of a setting, but is none. */
public record UnknownSetting(String name) {
    private static final String PREFIX = "ANVIL_";

    /** The variables of clients, of {@code anvil.env}, of scripts and compose files, and between own processes. */
    private static final Pattern OTHER_PROGRAMS = Pattern.compile(PREFIX
            + "(ENDPOINT|S3_ENDPOINT|CONSOLE|MANAGEMENT|CLUSTER|CA_FILE|SESSION_(ARN|DURATION|EXPIRES)|SIGN_IN_.*"
            + "|HOME|VERSION|RELEASES|SIGNER|IMAGES|TAG|PACKAGE_IMAGES|MAVEN_DOWNLOADS|TEMURIN_API|TEST_.*"
            + "|COMMAND|LAST_EXIT|PROCESS_NODE_ID)");

    private static final Pattern SERVICE_LINK = Pattern.compile(
            "\\w+_(SERVICE_(HOST|PORT(_\\w+)?)=|PORT_[0-9]+_(TCP|UDP|SCTP)\\w*=|PORT=(tcp|udp|sctp)://)");

    public static List<UnknownSetting> among(Map<String, ?> variables) {
        return variables.entrySet().stream()
                .filter(variable -> variable.getKey().startsWith(PREFIX) && !isServiceLink(variable))
                .map(Map.Entry::getKey)
                .filter(name -> KnownSetting.named(name).isEmpty()
                        && !OTHER_PROGRAMS.matcher(name).matches())
                .sorted()
                .map(UnknownSetting::new)
                .toList();
    }

    /** Kubernetes sets such variables for each Service, for example {@code ANVIL_GATEWAY_SERVICE_HOST}. */
    public static boolean isServiceLink(Map.Entry<String, ?> variable) {
        return SERVICE_LINK
                .matcher(variable.getKey() + "=" + variable.getValue())
                .lookingAt();
    }

    /** Accepts one mistake in three letters, or missing words. A wrong suggestion is worse than none. */
    public Optional<String> nearest() {
        String typed = withoutPrefix(name.toUpperCase(Locale.ROOT));
        String index = KnownSetting.INDEX
                .matcher(name)
                .results()
                .map(found -> found.group())
                .findFirst()
                .orElse("_0_");
        return Stream.of(KnownSetting.values())
                .flatMap(setting -> setting.names().stream())
                .map(known -> known.replace("_0_", index))
                .filter(known -> EditDistance.between(typed, withoutPrefix(known)) <= typed.length() / 3
                        || words(known).containsAll(words(typed)))
                .min(Comparator.comparingInt(known -> EditDistance.between(typed, withoutPrefix(known))));
    }

    public String message() {
        return name + " is not a setting of Anvil."
                + nearest().map(known -> " Did you mean " + known + "?").orElse("");
    }

    private static List<String> words(String name) {
        return List.of(name.split("_", -1));
    }

    private static String withoutPrefix(String name) {
        return name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
    }
}
