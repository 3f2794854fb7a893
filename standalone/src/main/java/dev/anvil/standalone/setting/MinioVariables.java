package dev.anvil.standalone.setting;

import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The environment variables of MinIO that have an equivalent. */
public final class MinioVariables {
    private static final String FILE_SUFFIX = "_FILE";
    private static final Path SECRETS = Path.of("/run/secrets");
    private static final String CONSOLE = "CONSOLE_BIND_ADDR";

    /** Earlier names of a variable come first, because later ones replace their values. */
    private static final Map<String, String> EQUIVALENTS = new LinkedHashMap<>();

    static {
        EQUIVALENTS.put("MINIO_ACCESS_KEY", "ANVIL_ADMIN_CLIENT_ID");
        EQUIVALENTS.put("MINIO_ROOT_USER", "ANVIL_ADMIN_CLIENT_ID");
        EQUIVALENTS.put("MINIO_SECRET_KEY", "ANVIL_ADMIN_CLIENT_SECRET");
        EQUIVALENTS.put("MINIO_ROOT_PASSWORD", "ANVIL_ADMIN_CLIENT_SECRET");
        EQUIVALENTS.put("MINIO_REGION", "REGION");
        EQUIVALENTS.put("MINIO_SITE_REGION", "REGION");
        EQUIVALENTS.put("MINIO_DOMAIN", "ANVIL_S3_DOMAIN");
        EQUIVALENTS.put("MINIO_SERVER_URL", "ANVIL_PUBLIC_URL");
        EQUIVALENTS.put("MINIO_DEFAULT_BUCKETS", "ANVIL_BUCKETS");
    }

    private MinioVariables() {}

    /**
     * Returns Anvil's variables for those of MinIO. Anvil's own variables take precedence, except that
     * MINIO_BROWSER=off always disables the console.
     */
    public static Map<String, String> translate(Map<String, String> environment) {
        Map<String, String> translated = new HashMap<>();
        EQUIVALENTS.forEach((minio, anvil) -> {
            String value = value(environment, minio);
            if (!value.isEmpty() && environment.getOrDefault(anvil, "").isEmpty()) {
                translated.put(anvil, value);
            }
        });
        if (environment.getOrDefault("MINIO_BROWSER", "").equals("off")) {
            translated.put(CONSOLE, UpSettings.OFF);
        }
        return translated;
    }

    /**
     * Returns the value of a variable, or the content of the file that it names with the suffix _FILE. A name without a
     * folder means a secret of the container. MinIO's image always sets such names, so the file may be missing.
     */
    private static String value(Map<String, String> environment, String variable) {
        String file = environment.getOrDefault(variable + FILE_SUFFIX, "");
        Path path = SECRETS.resolve(file);
        if (file.isEmpty() || !Path.of(file).isAbsolute() && !Files.exists(path)) {
            return environment.getOrDefault(variable, "").strip();
        }
        try {
            return Files.readString(path).strip();
        } catch (IOException e) {
            throw new InvalidSettingException(
                    variable + FILE_SUFFIX,
                    "'" + file + "'",
                    "name a file that can be read (" + FailureMessage.of(e) + ")");
        }
    }
}
