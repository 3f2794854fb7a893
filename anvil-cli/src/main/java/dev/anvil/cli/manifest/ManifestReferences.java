package dev.anvil.cli.manifest;

import static dev.anvil.cli.manifest.PlainValues.replaceTexts;
import static dev.anvil.cli.manifest.PlainValues.text;

import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves what a manifest leaves to the site: secrets in variables and files, and the ids of accounts. */
final class ManifestReferences {
    /** Lists what a manifest may read. Its author could otherwise send any secret of this machine to another store. */
    static final String ALLOW = "ANVIL_APPLY_ALLOW";

    private static final int MAX_FILE_BYTES = 64 << 10;
    private static final Pattern KEY_ID = Pattern.compile("[\\w+=,.:@~$/-]{1,128}");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{account(?::([^}]*))?}");
    private static final Pattern ACCOUNT = Pattern.compile("(?<=^arn:aws:(?:iam|sts)::)[0-9]*(?=:)|^[0-9]{12}$");

    private final Path folder;
    private final Map<String, String> environment;
    private final Map<String, String> accounts;
    private final List<String> allowed;

    /** @param accounts the ids by the names of the tenants */
    ManifestReferences(Path folder, Map<String, String> environment, Map<String, String> accounts) {
        this.folder = folder;
        this.environment = environment;
        this.accounts = accounts;
        this.allowed = Stream.of(environment.getOrDefault(ALLOW, "").split(",", -1))
                .map(String::strip)
                .toList();
    }

    /** Reads the id of an access key. A reference may name a secret instead, so the plan hides its value. */
    String keyId(YamlValue value, ManifestPlan plan) {
        if (value.isText()) {
            return value.text();
        }
        String id = secret(value);
        String reference = PlainValues.toLine(value.plain());
        // A message could shorten or escape other values, which would then not be recognized.
        if (!KEY_ID.matcher(id).matches()) {
            throw value.problem(reference + " does not contain the id of an access key");
        }
        plan.hide(id, reference);
        return id;
    }

    /** No message contains the value. */
    String secret(YamlValue value) {
        Optional<YamlValue> variable = value.find("env");
        Optional<YamlValue> file = value.find("file");
        if ((variable.isEmpty() && file.isEmpty()) || value.fields().size() > 1) {
            throw value.problem("a secret must be a reference: write {env: VARIABLE} or {file: PATH}");
        }
        String name = variable.or(() -> file).orElseThrow().text();
        if (variable.isPresent() && !allowed.contains(name)) {
            throw notAllowed(value, name);
        }
        String secret = (file.isPresent() ? read(file.get()) : environment.getOrDefault(name, "")).strip();
        if (secret.isEmpty()) {
            throw value.problem(
                    file.isPresent() ? "the file " + name + " is empty" : "the variable " + name + " is not set");
        }
        return secret;
    }

    private String read(YamlValue name) {
        Path file = name.parse(folder::resolve);
        try (InputStream content = Files.newInputStream(requireAllowed(name, file.toRealPath()))) {
            byte[] bytes = content.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw name.problem(file + " is too large");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw name.problem("cannot read " + name.text() + ": " + FailureMessage.of(e));
        }
    }

    /** Links in the allowed paths are not followed, because the author of the manifest may have placed them. */
    private Path requireAllowed(YamlValue name, Path realFile) {
        if (allowed.stream()
                .filter(entry -> entry.contains("/"))
                .noneMatch(entry ->
                        realFile.startsWith(Path.of(entry).toAbsolutePath().normalize()))) {
            throw notAllowed(name, realFile.toString());
        }
        return realFile;
    }

    private static ManifestProblem notAllowed(YamlValue reference, String name) {
        return reference.problem("the file may not read " + name + ": if it should, add that to --allow or " + ALLOW);
    }

    /** Reads a policy in the language of IAM, and fills in the ids of accounts. */
    Object policy(YamlValue value, String tenant) {
        var _ = value.required("Statement");
        return replaceTexts(
                value.plain(),
                text -> PLACEHOLDER.matcher(text).replaceAll(found -> {
                    String name = Objects.requireNonNullElse(found.group(1), tenant);
                    return Optional.ofNullable(accounts.get(name))
                            .orElseThrow(() -> value.problem("the tenant '" + name + "' does not exist"));
                }));
    }

    /** Replaces the ids of accounts in a policy, because each site has its own. */
    static Object portable(Object policy, String tenant, Map<String, String> tenantsByAccount) {
        return replaceTexts(
                policy,
                text -> ACCOUNT.matcher(text).replaceAll(found -> {
                    String name = tenantsByAccount.get(found.group());
                    return name == null
                            ? found.group()
                            : name.equals(tenant) ? "\\${account}" : "\\${account:" + name + "}";
                }));
    }
}
