package dev.anvil.model.finding;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * A problem of the store, or a notice about it. The kind and the subject identify it while its words change.
 *
 * @param subject the node, drive, bucket or certificate that it concerns; empty for the whole store
 * @param title a short sentence without a period
 * @param explanation sentences that say what to do, with commands in backticks
 * @param page the path of the page in the console that has the details
 */
public record Finding(Kind kind, String subject, Severity severity, String title, String explanation, String page) {
    public static final String CLUSTER_PAGE = "/admin/cluster";

    /** The kinds are listed in {@code docs/operations/alerts.md}. Causes come before their effects. */
    public enum Kind {
        CATALOGUE_UNREACHABLE,
        WRONG_CATALOGUE,
        NODE_DOWN,
        SERVICE_MISSING,
        MAINTENANCE,
        DRIVE_FAILED,
        DRIVE_LOADING,
        DRIVE_WARNING,
        DRIVE_SLOW,
        DRIVES_UNREACHABLE,
        LINKS_MISSING,
        DRIVES_FULL,
        SPACE_LOW,
        OBJECTS_UNREADABLE,
        OBJECTS_DEGRADED,
        REDUNDANCY_UNKNOWN,
        NO_REDUNDANCY,
        NO_NODE_REDUNDANCY,
        LIMITED_REDUNDANCY,
        EPHEMERAL,
        COUNTING,
        CATALOGUE_COPIES,
        CATALOGUE_ON_ONE_NODE,
        CATALOGUE_SPACE_LOW,
        CLOCKS_DIFFER,
        BACKUP_FAILED,
        NO_BACKUP,
        HISTORY_SHORTENED,
        MASS_DELETION,
        CERTIFICATE,
        VAULT,
        REQUESTS_FAIL,
        REQUESTS_REFUSED,
        DELETION_HALTED,
        TASK_STUCK,
        TASKS_FAILED,
        DRAIN_STUCK,
        NOTIFICATIONS_DELAYED,
        MEMBERSHIP,
        ALERTS_FAIL,
        /** A test, or a kind that only another release knows. */
        OTHER;

        public static Optional<Kind> parse(String name) {
            return Arrays.stream(values())
                    .filter(kind -> kind.toString().equals(name))
                    .findFirst();
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** How urgent a finding is, from the most urgent to the least. */
    public enum Severity {
        BAD,
        WARN,
        INFO
    }

    public Finding(Kind kind, String subject, Severity severity, String title, String explanation) {
        this(kind, subject, severity, title, explanation, CLUSTER_PAGE);
    }

    public Finding(Kind kind, Severity severity, String title, String explanation) {
        this(kind, "", severity, title, explanation);
    }

    public static Finding ofOutage(String reason) {
        return new Finding(
                Kind.CATALOGUE_UNREACHABLE,
                Severity.BAD,
                "Requests are refused, because the catalogue does not answer",
                "The reason: " + reason + ". Start the nodes that are down or the database, or repair the network."
                        + " If they are lost for good, see docs/operations/recovery.md.");
    }

    public static Finding ofWrongCatalogue(String reason) {
        return new Finding(
                Kind.WRONG_CATALOGUE,
                Severity.BAD,
                "Requests are refused, because the drives belong to another catalogue",
                "The reason: " + reason + ". Nothing is deleted meanwhile. Set GLOBAL_DATABASE_URL and"
                        + " REGIONAL_DATABASE_URL to the former databases or restore a backup of them, and restart the"
                        + " metadata services. Do not erase the drives. See docs/operations/recovery.md.");
    }

    /** Returns whether the catalogue cannot be used at all. */
    public boolean isOutage() {
        return kind == Kind.CATALOGUE_UNREACHABLE || kind == Kind.WRONG_CATALOGUE;
    }

    public String id() {
        return kind + " " + subject;
    }

    /** Returns whether it is more than a notice. */
    public boolean isProblem() {
        return severity != Severity.INFO;
    }

    /** Maintenance is only a notice, but operators must know that it holds repairs back. */
    public boolean belongsInStatus() {
        return isProblem() || kind == Kind.MAINTENANCE;
    }

    public String text() {
        return (title + ". " + explanation).strip();
    }
}
