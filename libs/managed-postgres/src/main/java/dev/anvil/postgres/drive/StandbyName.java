package dev.anvil.postgres.drive;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name of a standby and of its replication slot. A new copy on the same drive gets a new name. */
record StandbyName(long generation, String suffix) {
    static final String PREFIX = "anvil_standby_";
    static final String FILE = "anvil-standby";
    private static final Pattern FORMAT = Pattern.compile(PREFIX + "([0-9]{1,18})_([0-9a-f]{8})");

    static StandbyName create(long generation) {
        return new StandbyName(generation, HexFormat.of().toHexDigits(new SecureRandom().nextInt()));
    }

    /** Returns empty if the folder is not the data of a standby. */
    static Optional<StandbyName> in(Path data) throws IOException {
        try {
            Matcher name = FORMAT.matcher(Files.readString(data.resolve(FILE), StandardCharsets.ISO_8859_1));
            return name.matches()
                    ? Optional.of(new StandbyName(Long.parseLong(name.group(1)), name.group(2)))
                    : Optional.empty();
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return PREFIX + generation + "_" + suffix;
    }
}
