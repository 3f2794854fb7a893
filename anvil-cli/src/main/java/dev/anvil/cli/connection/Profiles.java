package dev.anvil.cli.connection;

import dev.anvil.cli.signin.SignInSession;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Named endpoints with credentials, one file each in the user's configuration folder. */
public final class Profiles {
    public static final String DEFAULT = "default";

    private final Path folder;

    private Profiles(Path folder) {
        this.folder = folder;
    }

    /** Uses the configuration folder that the environment defines. */
    public static Profiles of(Map<String, String> environment) {
        String configuration = environment.get("XDG_CONFIG_HOME");
        Path base = configuration != null && !configuration.isBlank()
                ? Path.of(configuration)
                : Path.of(environment.getOrDefault("HOME", "."), ".config");
        return new Profiles(base.resolve("anvil").resolve("profiles"));
    }

    public Path file(String name) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
            throw new CommandFailure(
                    "'" + name + "' is not a valid profile name: use letters, digits, '.', '_' and '-'");
        }
        return folder.resolve(name + ".env");
    }

    /** Returns the profile. If it contains a session that expires soon, the session is renewed. */
    public Optional<EnvFile> find(String name) {
        return read(name).map(profile -> expiresSoon(profile) ? renew(file(name)) : profile);
    }

    /** Returns the profile as it was saved. */
    public Optional<EnvFile> read(String name) {
        Path file = file(name);
        try {
            return Files.exists(file) ? Optional.of(EnvFile.read(file)) : Optional.empty();
        } catch (IOException e) {
            throw new CommandFailure("the profile " + file + " cannot be read: " + FailureMessage.of(e), e);
        }
    }

    private static boolean expiresSoon(EnvFile profile) {
        return SignInSession.of(profile)
                .filter(session -> session.expiresSoon(Instant.now()))
                .isPresent();
    }

    /**
     * Renews the session under a lock, because a provider may accept a refresh token only once, and the AWS CLI starts
     * several commands.
     */
    private static EnvFile renew(Path file) {
        Path lock = file.resolveSibling("." + file.getFileName() + ".lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            EnvFile profile = EnvFile.read(file);
            if (!expiresSoon(profile)) {
                return profile;
            }
            EnvFile renewed = SignInSession.of(profile).orElseThrow().renew().toProfile();
            renewed.write(file);
            return renewed;
        } catch (IOException e) {
            throw new CommandFailure("the profile " + file + " cannot be renewed: " + FailureMessage.of(e), e);
        }
    }

    public Path save(String name, EnvFile profile) {
        Path file = file(name);
        try {
            Files.createDirectories(folder);
            profile.write(file);
            return file;
        } catch (IOException e) {
            throw new CommandFailure("the profile " + file + " cannot be written: " + FailureMessage.of(e), e);
        }
    }
}
