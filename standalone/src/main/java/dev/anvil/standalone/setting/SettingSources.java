package dev.anvil.standalone.setting;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.model.DurableFile;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.runtime.setting.UnknownSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The values of a node's settings by their origin, in the order of precedence.
 *
 * <p>These are maps instead of Spring's property sources, in which an empty value would override, and a second name
 * would not (ADR 44). Spring gets the result, {@link #environment()}.
 *
 * @param options by the names of their variables
 * @param defaults those that differ from the reference, as in a container
 */
public record SettingSources(
        Map<String, String> options,
        Map<String, String> variables,
        Map<String, String> file,
        Map<String, String> defaults) {
    /** A value as it may be printed. */
    public record Shown(String name, String value, String origin) {}

    public static SettingSources of(UpOptions options, Map<String, String> environment, SettingsFile file) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.entrySet().removeIf(UnknownSetting::isServiceLink);
        Map<String, String> defaults = new HashMap<>(options.defaults);
        SettingValue.of(over(variables, file.values()), "ANVIL_DEFAULT_BIND").ifPresent(host -> {
            defaults.put(KnownSetting.HTTP_BIND_ADDR.name(), new HostPort(host.value(), 9_000).toString());
            defaults.put(KnownSetting.API_LISTEN_ADDR.name(), new HostPort(host.value(), 50_051).toString());
            defaults.put(KnownSetting.CONSOLE_BIND_ADDR.name(), new HostPort(host.value(), 9_001).toString());
        });
        return new SettingSources(options.byVariable(), variables, file.values(), defaults);
    }

    /** For commands that have merged the variables and the file already. */
    public static SettingSources ofVariables(Map<String, String> variables) {
        return new SettingSources(Map.of(), variables, Map.of(), Map.of());
    }

    /** Returns empty if the node does not run, or has a version that does not record its settings. */
    public static Optional<SettingSources> ofRunningNode(DataFolder folder) throws IOException {
        return InstanceLock.holder(folder).isPresent() && Files.exists(folder.startedSettings())
                ? Optional.of(JsonMapper.shared()
                        .readValue(Files.readAllBytes(folder.startedSettings()), SettingSources.class))
                : Optional.empty();
    }

    /** Records the start for {@code anvil config show}. The secrets in variables do not reach the disk. */
    public void write(DataFolder folder) throws IOException {
        SettingSources started = new SettingSources(
                masked(options), masked(variables), SettingsFile.read(folder).values(), defaults);
        DurableFile.write(folder.startedSettings(), JsonMapper.shared().writeValueAsBytes(started));
    }

    private static Map<String, String> masked(Map<String, String> values) {
        Map<String, String> masked = new HashMap<>(values);
        masked.entrySet()
                .removeIf(value -> value.getValue().isBlank()
                        || KnownSetting.named(value.getKey()).isEmpty());
        masked.replaceAll(KnownSetting::masked);
        return masked;
    }

    /** Returns the value in effect, with the option or the name by which it was given. */
    Optional<SettingValue> get(KnownSetting setting) {
        String option = options.get(setting.name());
        if (option != null) {
            return Optional.of(new SettingValue(setting.option().orElseThrow(), option));
        }
        return belowOptions()
                .filter(source -> isSet(source, setting.name()))
                .findFirst()
                .flatMap(source -> SettingValue.of(source, setting.names().toArray(String[]::new)));
    }

    String text(KnownSetting setting, String fallback) {
        return get(setting).map(SettingValue::value).orElse(fallback);
    }

    boolean flag(KnownSetting setting, boolean fallback) {
        return get(setting).map(SettingValue::isTrue).orElse(fallback);
    }

    /** Returns the variables with the values of the file and the defaults that they do not override. */
    public Map<String, String> environment() {
        return belowOptions().reduce(SettingSources::over).orElseThrow();
    }

    private Stream<Map<String, String>> belowOptions() {
        return Stream.of(variables, file, defaults);
    }

    /** An empty value overrides nothing, because compose files pass unset variables like that. */
    static Map<String, String> over(Map<String, String> upper, Map<String, String> lower) {
        Map<String, String> all = new HashMap<>(upper);
        lower.forEach((name, value) -> {
            if (!isSet(upper, name)) {
                all.put(name, value);
            }
        });
        return all;
    }

    private static boolean isSet(Map<String, String> values, String name) {
        return KnownSetting.synonyms(name).stream()
                .anyMatch(synonym -> !values.getOrDefault(synonym, "").isBlank());
    }

    /** Returns what takes precedence over the file for this setting. */
    public Optional<String> overriding(String name) {
        if (isSet(options, name)) {
            return KnownSetting.named(name).flatMap(KnownSetting::option).map(option -> "option " + option);
        }
        return isSet(variables, name) ? Optional.of("variable") : Optional.empty();
    }

    /** Returns the settings that have a value from one of the sources. */
    public List<Shown> shown() {
        List<Shown> shown = new ArrayList<>();
        over(options, environment()).forEach((name, value) -> {
            if (KnownSetting.named(name).filter(KnownSetting::appliesToUp).isPresent()
                    && (!value.isBlank() || file.containsKey(name))) {
                String origin = overriding(name)
                        .map(upper ->
                                isSet(file, name) && !isSet(options, name) ? upper + ", overrides settings.env" : upper)
                        .orElse(value.equals(file.get(name)) ? "settings.env" : "default");
                shown.add(new Shown(name, KnownSetting.masked(name, value), origin));
            }
        });
        return shown;
    }

    /** Adds the line to the message if the value is from the file. */
    public InvalidSettingException located(InvalidSettingException invalid, SettingsFile text) {
        return text.placeOf(invalid.variable())
                .filter(_ -> overriding(invalid.variable()).isEmpty())
                .map(place ->
                        new InvalidSettingException(place + ": " + invalid.variable(), invalid.value(), invalid.fix()))
                .orElse(invalid);
    }

    @Override
    public String toString() {
        return "SettingSources[hidden]";
    }
}
