package dev.anvil.standalone.setting;

import dev.anvil.model.crypto.Hashes;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One secret on one node. A rotation takes each of these steps on all nodes before the next one, like that of the
 * <a href="https://developer.hashicorp.com/consul/commands/keyring">keyring of Consul</a>:
 * <pre>
 *   add: the new value is accepted → use: it signs and encrypts → finish: the others are no longer accepted
 * </pre>
 *
 * <p>A step that arrives twice or late changes nothing, or fails. Steps name values by their fingerprints.
 *
 * @param others are accepted too
 * @param rotating the fingerprint of the new value until the rotation is finished, or empty
 * @param replaced the fingerprints of former values, which variables cannot bring back
 */
public record SecretState(
        SecretKind kind, String current, List<String> others, String rotating, List<String> replaced) {
    private static final int FINGERPRINT_BYTES = 8;

    public SecretState {
        others = others.stream()
                .filter(other -> !other.isEmpty() && !other.equals(current))
                .distinct()
                .toList();
        replaced = replaced.stream().distinct().toList();
    }

    public static SecretState in(Map<String, String> variables, SecretKind kind) {
        return new SecretState(
                kind,
                variables.getOrDefault(kind.variable(), ""),
                LiveSecret.split(variables.getOrDefault(kind.othersVariable(), "")),
                variables.getOrDefault(kind.rotatingVariable(), ""),
                LiveSecret.split(variables.getOrDefault(kind.replacedVariable(), "")));
    }

    void putInto(Map<String, String> variables) {
        variables.put(kind.variable(), current);
        variables.put(kind.othersVariable(), String.join(",", others));
        variables.put(kind.rotatingVariable(), rotating);
        variables.put(kind.replacedVariable(), String.join(",", replaced));
        kind.variables().forEach(name -> variables.remove(name, ""));
    }

    public static String fingerprint(String value) {
        return Hashes.sha256Hex("anvil-rotation-v1 " + value).substring(0, 2 * FINGERPRINT_BYTES);
    }

    /** Returns the current value first. */
    public List<String> values() {
        return joined(List.of(current), others);
    }

    public Optional<String> find(String fingerprint) {
        return values().stream()
                .filter(value -> fingerprint(value).equals(fingerprint))
                .findFirst();
    }

    /** @param from the value that the caller has seen in use */
    public SecretState add(String from, String value) {
        if (!value.matches("[0-9a-f]{64}")) {
            throw ServiceFailure.invalid("a new secret has 64 hexadecimal digits");
        }
        if (value.equals(current)) {
            return this;
        }
        if (current.contains(",") || !current.equals(current.strip())) {
            // It could not be read back from the list of the others.
            throw ServiceFailure.invalid(
                    kind.variable() + " has a comma, or a space at an end: stop all nodes, and set another one");
        }
        requireCurrent(from);
        return new SecretState(kind, current, joined(List.of(value), others), fingerprint(value), replaced);
    }

    public SecretState use(String from, String to) {
        if (fingerprint(current).equals(to)) {
            return this;
        }
        requireCurrent(from);
        return new SecretState(
                kind, find(to).orElseThrow(this::overtaken), values(), to, joined(replaced, List.of(from)));
    }

    /** Former encryption keys stay, because backups need them. */
    public SecretState finish(String to) {
        requireCurrent(to);
        return rotating.equals(to)
                ? new SecretState(kind, current, kind == SecretKind.ENCRYPTION_KEY ? others : List.of(), "", replaced)
                : this;
    }

    /** Applies the variables of a process. A shell or a compose file may still have those from before a rotation. */
    SecretState overriddenBy(SecretState given) {
        boolean keepsCurrent = given.current.isEmpty() || hasReplaced(given.current);
        List<String> added = given.others.stream()
                .filter(other -> kind == SecretKind.ENCRYPTION_KEY || !hasReplaced(other))
                .toList();
        return new SecretState(kind, keepsCurrent ? current : given.current, joined(others, added), rotating, replaced);
    }

    SecretState accepting(List<String> more) {
        return new SecretState(kind, current, joined(others, more), rotating, replaced);
    }

    boolean hasReplaced(String value) {
        return !current.isEmpty() && !value.equals(current) && replaced.contains(fingerprint(value));
    }

    private void requireCurrent(String fingerprint) {
        if (!fingerprint(current).equals(fingerprint)) {
            throw overtaken();
        }
    }

    private ServiceFailure overtaken() {
        return RefusalReason.PRECONDITION_FAILED.failure(
                "another command has rotated the " + kind.label() + " in the meantime");
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    @Override
    public String toString() {
        return "SecretState[" + kind + "]";
    }
}
