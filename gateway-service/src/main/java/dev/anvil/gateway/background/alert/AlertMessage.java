package dev.anvil.gateway.background.alert;

import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Everything that a receiver is told at one time. Without news it is a reminder.
 *
 * @param begun the problems that are new or have become worse
 * @param superseded what the receiver was told of those that have become worse
 */
record AlertMessage(
        String region,
        Instant time,
        List<Finding> begun,
        List<Finding> lasting,
        List<Finding> ended,
        List<Finding> superseded) {
    /** Discord refuses more than 2,000 characters, and ntfy turns a long text into an attachment. */
    private static final int MAX_TEXT = 1_600;

    static AlertMessage test(String region, Instant now) {
        Finding test = new Finding(
                Kind.OTHER, "test", Severity.INFO, "This is a test", "Problems of the store will be reported here.");
        return new AlertMessage(region, now, List.of(test), List.of(), List.of(), List.of());
    }

    static AlertMessage farewell(String receiver, String region, Instant now) {
        Finding change = new Finding(
                Kind.OTHER,
                receiver,
                Severity.WARN,
                "The receiver " + receiver + " was removed or changed",
                "Problems may no longer be reported here. If you did not expect this, see `anvil alerts list` and the audit log.");
        return new AlertMessage(region, now, List.of(change), List.of(), List.of(), List.of());
    }

    boolean hasNews() {
        return !begun.isEmpty() || !ended.isEmpty();
    }

    List<Finding> open() {
        return Stream.concat(begun.stream(), lasting.stream()).toList();
    }

    boolean isUrgent() {
        return (hasNews() ? begun : lasting).stream().anyMatch(finding -> finding.severity() == Severity.BAD);
    }

    String title() {
        if (!begun.isEmpty()) {
            return title("", begun);
        }
        return ended.isEmpty() ? title("Still open: ", lasting) : title("Over: ", ended);
    }

    private String title(String state, List<Finding> findings) {
        String more = findings.size() > 1 ? " (and " + (findings.size() - 1) + " more)" : "";
        return "[Anvil " + region + "] " + state + findings.getFirst().title().replaceAll("\\p{Cntrl}", " ") + more;
    }

    String text() {
        StringJoiner paragraphs = new StringJoiner("\n\n");
        begun.forEach(finding -> paragraphs.add(finding.text()));
        ended.forEach(finding -> paragraphs.add("Over: " + finding.title() + "."));
        lasting.forEach(
                finding -> paragraphs.add("Still open: " + (hasNews() ? finding.title() + "." : finding.text())));
        String text = paragraphs.toString();
        if (text.length() <= MAX_TEXT) {
            return text;
        }
        // A command that lacks its last option could do harm, so whole paragraphs are left out.
        int end = text.lastIndexOf("\n\n", MAX_TEXT);
        return text.substring(0, end < 0 ? MAX_TEXT : end)
                + "\n\nThere is more: `anvil alerts show` lists all problems.";
    }
}
