package dev.anvil.standalone.setting;

import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.runtime.credential.ClusterSecret;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The secrets that all nodes share. */
public enum SecretKind {
    TOKEN_SECRET(InstanceVariables.JWT_SECRET, "JWT_SECRET_ALSO_ACCEPTED"),
    ENCRYPTION_KEY(InstanceVariables.SECRET_ENCRYPTION_KEY, InstanceVariables.SECRET_DECRYPTION_KEYS),
    CLUSTER_SECRET(InstanceVariables.CLUSTER_SECRET, ClusterSecret.ALSO_ACCEPTED);

    private final String variable;
    private final String othersVariable;

    SecretKind(String variable, String othersVariable) {
        this.variable = variable;
        this.othersVariable = othersVariable;
    }

    public String variable() {
        return variable;
    }

    String othersVariable() {
        return othersVariable;
    }

    String rotatingVariable() {
        return "ROTATING_" + name();
    }

    String replacedVariable() {
        return "REPLACED_" + name();
    }

    /** Returns the names of the lines of all secrets. */
    public static Set<String> allVariables() {
        return Stream.of(values()).flatMap(kind -> kind.variables().stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the names of all lines that {@code secrets.env} can have for this secret. */
    List<String> variables() {
        return List.of(variable, othersVariable, rotatingVariable(), replacedVariable());
    }

    /** Returns the name in sentences. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
