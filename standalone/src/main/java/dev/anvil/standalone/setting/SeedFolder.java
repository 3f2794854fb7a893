package dev.anvil.standalone.setting;

import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The folder of {@code --seed}. Each of its subfolders has the objects of the bucket with that name. */
public record SeedFolder(Path path, List<InitialBucket> buckets) {
    /** Returns empty if there is none, or if an earlier start has loaded it. Files and hidden folders are left out. */
    public static Optional<SeedFolder> of(UpSettings settings) {
        return settings.sources()
                .get(KnownSetting.ANVIL_SEED)
                .filter(_ -> Files.notExists(settings.folder().seeded()))
                .map(setting -> read(setting, settings));
    }

    private static SeedFolder read(SettingValue setting, UpSettings settings) {
        Path path = Path.of(setting.value()).toAbsolutePath().normalize();
        InvalidSettingException.throwIf(
                !settings.roles().runs(ServiceRole.GATEWAY),
                setting.name(),
                setting.value(),
                "give it to a node with the role gateway");
        InvalidSettingException.throwIf(
                settings.folder().root().startsWith(path),
                setting.name(),
                setting.value(),
                "it contains the data folder, whose secrets would become objects: give another folder");
        try (Stream<Path> entries = Files.list(path)) {
            List<InitialBucket> buckets = entries.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .filter(name -> !name.startsWith(".") && !name.equals("lost+found"))
                    .sorted()
                    .map(name -> new InitialBucket(InitialBucket.requireName(setting, name), false, false))
                    .toList();
            InvalidSettingException.throwIf(
                    buckets.isEmpty(),
                    setting.name(),
                    setting.value(),
                    "it has no subfolders: put the files of each bucket into a subfolder with the bucket's name");
            return new SeedFolder(path, buckets);
        } catch (IOException e) {
            throw new InvalidSettingException(
                    setting.name(),
                    "'" + setting.value() + "'",
                    "give a folder that can be read (" + FailureMessage.of(e) + ")");
        }
    }
}
