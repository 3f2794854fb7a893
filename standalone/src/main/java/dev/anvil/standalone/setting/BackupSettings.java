package dev.anvil.standalone.setting;

import dev.anvil.model.HumanDurationFormat;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where backups are stored, and their schedule. These settings are not in the catalogue, so that no key of the API can
 * redirect or stop the backups.
 *
 * @param place a folder or the URL of a bucket; empty if there is no schedule
 * @param turnedOff whether an earlier schedule was ended on purpose
 */
public record BackupSettings(
        Optional<String> place, boolean turnedOff, Duration every, int keep, boolean catalogueOnly) {
    private static final int MAX_KEEP = 1_000;
    private static final Pattern BUCKET = Pattern.compile("https?://[\\w.:\\[\\]-]+(/\\w[\\w.-]*)+/?");
    private static final Duration MIN_EVERY = Duration.ofMinutes(1);

    public static BackupSettings read(SettingSources sources) {
        Optional<SettingValue> place = sources.get(KnownSetting.ANVIL_BACKUP_TO);
        boolean off =
                place.filter(setting -> setting.value().equals(UpSettings.OFF)).isPresent();
        Optional<String> parsed = place.filter(_ -> !off).map(setting -> parsePlace(setting.name(), setting.value()));
        // Only a new option is checked, because a backup disk that fails later must not prevent a start.
        String name = KnownSetting.ANVIL_BACKUP_TO.name();
        parsed.filter(address -> sources.options().containsKey(name)
                        && !address.equals(sources.file().get(name)))
                .ifPresent(address -> requireFolder("--backup-to", address));
        return new BackupSettings(
                parsed,
                off,
                sources.get(KnownSetting.ANVIL_BACKUP_EVERY)
                        .map(BackupSettings::parseInterval)
                        .orElse(Duration.ofDays(1)),
                sources.get(KnownSetting.ANVIL_BACKUP_KEEP)
                        .map(setting -> setting.number(1, MAX_KEEP))
                        .orElse(7),
                sources.flag(KnownSetting.ANVIL_BACKUP_CATALOGUE_ONLY, false));
    }

    /** Refuses a missing folder. A bucket is accepted without a request. */
    public static void requireFolder(String setting, String place) {
        InvalidSettingException.throwIf(
                place.startsWith("/") && !Files.isDirectory(Path.of(place)),
                setting,
                place,
                "Anvil finds no folder there. Create it, mount its disk, or check its permissions");
    }

    /** Returns an absolute path, or a URL without a final slash. */
    public static String parsePlace(String setting, String text) {
        if (BUCKET.matcher(text).matches()) {
            return text.replaceFirst("/$", "");
        }
        // The message does not repeat the text, which may contain a password.
        if (text.isBlank() || text.contains(":/")) {
            throw new InvalidSettingException(
                    setting,
                    "neither a folder nor the URL of a bucket",
                    "give a folder, or https://HOST/BUCKET/PREFIX without credentials");
        }
        return Path.of(text).toAbsolutePath().normalize().toString();
    }

    private static Duration parseInterval(SettingValue setting) {
        return HumanDurationFormat.parse(setting.value())
                .filter(every -> every.compareTo(MIN_EVERY) >= 0)
                .orElseThrow(() -> new InvalidSettingException(
                        setting.name(), "'" + setting.value() + "'", "give at least one minute, for example 6h or 1d"));
    }
}
