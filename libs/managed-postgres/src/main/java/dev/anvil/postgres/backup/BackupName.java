package dev.anvil.postgres.backup;

import dev.anvil.model.CommandFailure;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** The name of a backup: its time in UTC, the beginning of the id of its catalogue, and a random part. */
record BackupName(String value) {
    private static final String EXTENSION = ".anvil-backup";
    private static final Pattern VALID = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d{6}Z-[0-9a-f]{8}-[0-9a-f]{8}");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    BackupName {
        if (!VALID.matcher(value).matches()) {
            throw new CommandFailure(
                    "'" + value + "' is not the name of a backup: `anvil backup list` shows the names");
        }
    }

    static BackupName create(Instant time, UUID catalogue) {
        return new BackupName(
                TIME.format(time) + partOf(catalogue) + HexFormat.of().toHexDigits(new SecureRandom().nextInt()));
    }

    /** Also accepts the name of the file, which a listing of its folder shows. */
    static BackupName parse(String argument) {
        return ofFile(argument).orElseGet(() -> new BackupName(argument));
    }

    /** Returns empty for all other files. */
    static Optional<BackupName> ofFile(String file) {
        return Optional.of(file)
                .filter(name -> name.endsWith(EXTENSION))
                .map(name -> name.substring(0, name.length() - EXTENSION.length()))
                .filter(VALID.asMatchPredicate())
                .map(BackupName::new);
    }

    static boolean isValid(String text) {
        return VALID.matcher(text).matches();
    }

    /** Returns the beginning of the id of its catalogue. */
    String cataloguePart() {
        return value.substring(value.indexOf('Z') + 2, value.lastIndexOf('-'));
    }

    private static String partOf(UUID catalogue) {
        return "-" + catalogue.toString().substring(0, 8) + "-";
    }

    boolean isOf(UUID catalogue) {
        return value.contains(partOf(catalogue));
    }

    String file() {
        return value + EXTENSION;
    }

    @Override
    public String toString() {
        return value;
    }
}
