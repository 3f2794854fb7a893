package dev.anvil.cli.manifest;

import dev.anvil.model.HumanReadableText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a manifest has changed, or would change.
 *
 * @param kept what the store has and the file omits
 * @param losses the history that the changes delete for good
 */
public record ManifestReport(boolean dryRun, List<Change> changes, List<String> kept, List<String> losses) {
    private static final int MAX_KEPT_SHOWN = 20;

    public enum Kind {
        CREATE("+"),
        UPDATE("~"),
        DELETE("-");

        private final String sign;

        Kind(String sign) {
            this.sign = sign;
        }
    }

    public record Change(Kind kind, String subject, List<String> details) {}

    public String text() {
        List<String> lines = new ArrayList<>();
        for (Change change : changes) {
            lines.add(change.kind().sign + " " + change.subject());
            change.details().forEach(detail -> lines.add("    " + detail));
        }
        if (!kept.isEmpty()) {
            lines.add("Not in the file, and kept:");
            kept.stream().limit(MAX_KEPT_SHOWN).forEach(subject -> lines.add("  " + subject));
            if (kept.size() > MAX_KEPT_SHOWN) {
                lines.add("  and " + (kept.size() - MAX_KEPT_SHOWN) + " more, which --json lists");
            }
        }
        losses.forEach(loss -> lines.add("! " + loss));
        lines.add(summary());
        return lines.stream().map(HumanReadableText::escaped).collect(Collectors.joining("\n"));
    }

    public String summary() {
        if (changes.isEmpty()) {
            return "Nothing to change.";
        }
        return (dryRun ? "Dry run: %d to create, %d to change, %d to delete." : "%d created, %d changed, %d deleted.")
                .formatted(count(Kind.CREATE), count(Kind.UPDATE), count(Kind.DELETE));
    }

    private long count(Kind kind) {
        return changes.stream().filter(change -> change.kind() == kind).count();
    }
}
