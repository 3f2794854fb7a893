package dev.anvil.postgres.drive;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.DurableFile;
import dev.anvil.model.crypto.AesGcm;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.postgres.DatabaseSecrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The small files that an instance needs besides its catalogue and its drives: secrets, settings and its identity.
 *
 * @param contents in Base64, by the path in the data folder
 */
public record InstanceFiles(Map<String, String> contents) {
    private static final String PURPOSE = "anvil-instance-files";
    private static final String SETTINGS = "settings.env";
    private static final List<String> COPIED =
            List.of(SETTINGS, "postgres/port", "membership/host.key", "membership/intents", "membership/lost");
    private static final String MEMBERS = "membership/members";
    private static final String SECRETS = "secrets.env";

    public InstanceFiles {
        contents = Map.copyOf(contents);
    }

    /** Includes the secrets that are set in the environment, because its configuration may be lost too. */
    public static InstanceFiles read(DataFolder folder, DatabaseSecrets secrets) throws IOException {
        return of(SECRETS, secrets.toFile()).over(readWithoutSecrets(folder));
    }

    public static InstanceFiles of(String name, EnvFile file) {
        return new InstanceFiles(
                Map.of(name, Base64.getEncoder().encodeToString(file.render().getBytes(StandardCharsets.UTF_8))));
    }

    public static InstanceFiles readWithoutSecrets(DataFolder folder) throws IOException {
        return readExisting(folder, COPIED);
    }

    /** Backups leave out the addresses of other nodes, so that a drill does not connect to them. */
    static InstanceFiles readMembers(DataFolder folder) throws IOException {
        return readExisting(folder, List.of(MEMBERS));
    }

    private static InstanceFiles readExisting(DataFolder folder, List<String> names) throws IOException {
        Base64.Encoder base64 = Base64.getEncoder();
        Map<String, String> contents = new HashMap<>();
        for (String name : names) {
            Path file = folder.root().resolve(name);
            if (!Files.notExists(file)) {
                contents.put(name, base64.encodeToString(Files.readAllBytes(file)));
            }
        }
        return new InstanceFiles(contents);
    }

    /** Keeps the files of the other one that have disappeared, as they do when their disk is failing. */
    InstanceFiles over(InstanceFiles earlier) {
        Map<String, String> all = new HashMap<>(earlier.contents);
        all.putAll(contents);
        return new InstanceFiles(all);
    }

    /** @param key the value of {@code ANVIL_SECRET_ENCRYPTION_KEY} */
    public String encrypt(String key) {
        byte[] json = JsonMapper.shared().writeValueAsBytes(this);
        return Base64.getEncoder().encodeToString(AesGcm.encrypt(derive(key), new byte[0], json, new SecureRandom()));
    }

    /** Returns empty if the files were encrypted with another key. */
    public static Optional<InstanceFiles> decrypt(String encrypted, String key) {
        return AesGcm.decrypt(derive(key), new byte[0], Base64.getDecoder().decode(encrypted))
                .map(json -> JsonMapper.shared().readValue(json, InstanceFiles.class));
    }

    private static byte[] derive(String key) {
        return Hashes.hmacSha256(HexFormat.of().parseHex(key), PURPOSE);
    }

    /** Returns the text of {@code settings.env}, which is empty if there was none. */
    public String settings() {
        return contents.containsKey(SETTINGS) ? new String(content(SETTINGS), StandardCharsets.UTF_8) : "";
    }

    public String postgresPassword() {
        String secrets = new String(content(SECRETS), StandardCharsets.UTF_8);
        return EnvFile.parse(secrets).get(DatabaseSecrets.PASSWORD).orElseThrow();
    }

    /** @param suffix is appended to the names of existing files that have another content */
    public void write(DataFolder folder, String suffix) throws IOException {
        for (String name : Stream.concat(Stream.of(SECRETS, MEMBERS), COPIED.stream())
                .filter(contents::containsKey)
                .toList()) {
            Path file = folder.root().resolve(name);
            if (Files.exists(file) && !Arrays.equals(Files.readAllBytes(file), content(name))) {
                DurableFile.move(file, folder.root().resolve(name + suffix));
            }
            DurableFile.syncName(Files.createDirectories(file.getParent()));
            DurableFile.write(file, content(name));
        }
    }

    byte[] content(String name) {
        return Base64.getDecoder().decode(Objects.requireNonNull(contents.get(name)));
    }

    @Override
    public String toString() {
        return "InstanceFiles" + contents.keySet();
    }
}
