package dev.anvil.testkit;

import java.util.List;
import java.util.Map;

/** How the JVMs of Anvil are started, so that the tests of the running levels need the least processor time. */
public final class JvmSettings {
    private static final List<Level> LEVELS = Level.running();

    private JvmSettings() {}

    /** The C2 compiler pays off only in processes that run under load for minutes, and not if ten run at once. */
    public static List<String> options() {
        return List.of(Level.RULES, Level.QUICK, Level.CI, Level.KILLS, Level.UPGRADES, Level.DATABASES, Level.BACKUPS)
                        .containsAll(LEVELS)
                ? List.of("-XX:TieredStopAtLevel=1")
                : List.of();
    }

    /** The variables for the command {@code anvil}. */
    static Map<String, String> variables() {
        return Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "ANVIL_JAVA_OPTS", String.join(" ", options()),
                "ANVIL_TRAINING_RUN", trainingRunPaysOff() ? "wait" : "false");
    }

    /**
     * The AOT cache halves the cost of a start, and the first start after a build creates it at the cost of about six
     * starts. The quick tests have one instance, and so have most tests that are run by their name, with all levels.
     */
    private static boolean trainingRunPaysOff() {
        return !LEVELS.equals(List.of(Level.QUICK)) && !LEVELS.contains(Level.BY_HAND);
    }
}
