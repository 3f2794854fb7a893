package dev.anvil.standalone.setting;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.runtime.credential.LiveSecrets;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.vault.WrappedKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The secrets of an instance: from the environment, or else from an earlier start, or else newly generated and stored
 * before they are used. Secrets from the environment are not stored in the data folder. Rotations change this object,
 * so its users must not keep the values. Thread-safe.
 */
public final class Secrets implements DatabaseSecrets {
    public static final String POSTGRES_PASSWORD = DatabaseSecrets.PASSWORD;
    private static final int SECRET_BYTES = 32;

    private final LiveSecrets live;
    private final WrappedKeys vault;
    private volatile Map<String, String> variables;

    /** @param decryptionKeys former encryption keys, separated by commas */
    public Secrets(String jwt, String encryptionKey, String cluster, String postgresPassword, String decryptionKeys) {
        this(
                WrappedKeys.of(Map.of()),
                Map.of(
                        InstanceVariables.JWT_SECRET,
                        jwt,
                        InstanceVariables.SECRET_ENCRYPTION_KEY,
                        encryptionKey,
                        InstanceVariables.SECRET_DECRYPTION_KEYS,
                        decryptionKeys,
                        InstanceVariables.CLUSTER_SECRET,
                        cluster,
                        POSTGRES_PASSWORD,
                        postgresPassword));
    }

    private Secrets(WrappedKeys vault, Map<String, String> variables) {
        this.vault = vault;
        this.variables = Map.copyOf(variables);
        this.live = new LiveSecrets(
                new LiveSecret(state(SecretKind.CLUSTER_SECRET).values()),
                new LiveSecret(state(SecretKind.TOKEN_SECRET).values()),
                new LiveSecret(state(SecretKind.ENCRYPTION_KEY).values()));
    }

    /** @param random must be cryptographically secure */
    public static Secrets loadOrCreate(DataFolder folder, EnvironmentSecrets fromEnvironment, RandomGenerator random)
            throws IOException {
        WrappedKeys vault = new WrappedKeys(fromEnvironment.vault());
        Map<String, String> given = vault.awaitUnwrapped(fromEnvironment.values());
        Map<String, String> before = readFile(folder);
        Map<String, String> stored = new LinkedHashMap<>(vault.awaitUnwrapped(before));
        for (SecretKind kind : SecretKind.values()) {
            if (!given.containsKey(kind.variable())) {
                stored.computeIfAbsent(kind.variable(), _ -> generate(random));
            }
        }
        String password = stored.computeIfAbsent(POSTGRES_PASSWORD, _ -> generate(random));
        storeKeyRotatedByHand(stored, given);
        Map<String, String> wrapped = vault.wrap(stored);
        if (!wrapped.equals(before)) {
            writeFile(folder, wrapped);
        }
        Map<String, String> variables = inEffect(stored, given);
        variables.put(POSTGRES_PASSWORD, password);
        return new Secrets(vault, variables);
    }

    /**
     * If variables make the stored key a former one, the file must not lack the key that encrypts from now on. They
     * must not simply hide a rotated key: the catalogue's check may still name a former one, and would then pass.
     */
    private static void storeKeyRotatedByHand(Map<String, String> stored, Map<String, String> given) {
        SecretState inFile = SecretState.in(stored, SecretKind.ENCRYPTION_KEY);
        SecretState wanted = inFile.overriddenBy(SecretState.in(given, SecretKind.ENCRYPTION_KEY));
        if (!inFile.current().isEmpty()
                && !inFile.others().isEmpty()
                && !wanted.values().contains(inFile.current())) {
            throw new InvalidSettingException(
                    SecretKind.ENCRYPTION_KEY.variable(),
                    "a different key from the one in secrets.env",
                    "remove the variable; or, to rotate by hand, add the key of that file to "
                            + SecretKind.ENCRYPTION_KEY.othersVariable());
        }
        if (wanted.others().contains(inFile.current())) {
            String from = SecretState.fingerprint(inFile.current());
            String to = SecretState.fingerprint(wanted.current());
            inFile.accepting(wanted.values()).use(from, to).finish(to).putInto(stored);
        }
    }

    /** Returns the variables of the secrets that all nodes share. Given ones count unless a rotation replaced them. */
    public static Map<String, String> inEffect(Map<String, String> stored, Map<String, String> given) {
        Map<String, String> variables = new TreeMap<>();
        for (SecretKind kind : SecretKind.values()) {
            SecretState.in(stored, kind)
                    .overriddenBy(SecretState.in(given, kind))
                    .putInto(variables);
        }
        return variables;
    }

    /** Returns the names of the variables that have no effect, because a rotation has replaced their values. */
    public List<String> replacedIn(EnvironmentSecrets environment) {
        return Stream.of(SecretKind.values())
                .filter(kind -> state(kind)
                        .hasReplaced(vault.unwrap(environment.values()).getOrDefault(kind.variable(), "")))
                .map(SecretKind::variable)
                .toList();
    }

    /** The encryption keys in the result may be wrapped by a vault. */
    public static Map<String, String> readFile(DataFolder folder) throws IOException {
        return new LinkedHashMap<>(
                Files.notExists(folder.secrets())
                        ? Map.of()
                        : EnvFile.read(folder.secrets()).values());
    }

    private static void writeFile(DataFolder folder, Map<String, String> stored) throws IOException {
        new EnvFile(stored).write(folder.secrets());
    }

    /** Takes a step of a rotation. The result is durable before any service sees it. */
    public synchronized void change(DataFolder folder, SecretKind kind, UnaryOperator<SecretState> step)
            throws IOException {
        SecretState state = step.apply(state(kind));
        // A file that has disappeared must not return with only one of the secrets.
        Map<String, String> stored =
                Files.notExists(folder.secrets()) ? new TreeMap<>(variables) : vault.unwrap(readFile(folder));
        if (kind == SecretKind.ENCRYPTION_KEY) {
            // A variable may have hidden a key of the file, which an old backup needs.
            state = state.accepting(SecretState.in(stored, kind).values());
        }
        state.putInto(stored);
        writeFile(folder, vault.wrap(stored));
        Map<String, String> changed = new HashMap<>(variables);
        state.putInto(changed);
        variables = Map.copyOf(changed);
        LiveSecret secret = switch (kind) {
            case TOKEN_SECRET -> live.tokens();
            case ENCRYPTION_KEY -> live.encryption();
            case CLUSTER_SECRET -> live.cluster();
        };
        secret.set(state.values());
    }

    @Override
    public synchronized void adoptPostgresPassword(DataFolder folder, String password) throws IOException {
        Map<String, String> stored = readFile(folder);
        stored.put(POSTGRES_PASSWORD, password);
        writeFile(folder, stored);
        Map<String, String> changed = new HashMap<>(variables);
        changed.put(POSTGRES_PASSWORD, password);
        variables = Map.copyOf(changed);
    }

    public WrappedKeys vault() {
        return vault;
    }

    public LiveSecrets live() {
        return live;
    }

    public SecretState state(SecretKind kind) {
        return SecretState.in(variables, kind);
    }

    public String jwt() {
        return state(SecretKind.TOKEN_SECRET).current();
    }

    @Override
    public String encryptionKey() {
        return state(SecretKind.ENCRYPTION_KEY).current();
    }

    /** Returns the keys that only decrypt, separated by commas. */
    public String decryptionKeys() {
        return String.join(",", state(SecretKind.ENCRYPTION_KEY).others());
    }

    public String cluster() {
        return state(SecretKind.CLUSTER_SECRET).current();
    }

    @Override
    public String postgresPassword() {
        return Objects.requireNonNull(variables.get(POSTGRES_PASSWORD));
    }

    @Override
    public EnvFile toFile() {
        return new EnvFile(new TreeMap<>(variables));
    }

    public static String generate(RandomGenerator random) {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @Override
    public String toString() {
        return "Secrets[hidden]";
    }
}
