package dev.anvil.console.preview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The shortest way to change one text to another by removing and adding lines. This is the greedy algorithm of Eugene
 * W. Myers, <a href="http://www.xmailserver.org/diff2.pdf">An O(ND) Difference Algorithm and Its Variations</a>. A path
 * leads from (0, 0) to the ends of both texts: a step along x removes a line, a step along y adds one, and diagonals
 * keep equal lines. Diagonal k contains the points with x - y = k.
 */
public final class TextDiff {
    /** The time for a comparison grows with the number of changes, its memory with their square. */
    public static final int MAX_CHANGES = 1_000;

    /** The number of unchanged lines that are shown around each change. */
    private static final int CONTEXT = 3;

    /** What happens to a line. The names in lower case are parts of CSS classes. */
    public enum LineChange {
        SAME,
        REMOVED,
        ADDED,
        SKIPPED
    }

    /**
     * A line of the comparison.
     *
     * @param text the line; for {@link LineChange#SKIPPED} the number of unchanged lines that are left out
     */
    public record Line(LineChange change, String text) {}

    private final List<String> before;
    private final List<String> after;

    /** The furthest x on each diagonal, before each step. The diagonal 0 is in the middle. */
    private final List<int[]> steps = new ArrayList<>();

    private TextDiff(List<String> before, List<String> after) {
        this.before = before;
        this.after = after;
    }

    /** Returns the changed lines with their surroundings, or empty if there are too many changes. */
    public static Optional<List<Line>> of(String before, String after) {
        TextDiff diff = new TextDiff(before.lines().toList(), after.lines().toList());
        return diff.findSteps() ? Optional.of(shortened(diff.lines())) : Optional.empty();
    }

    private boolean findSteps() {
        int[] furthest = new int[2 * MAX_CHANGES + 3];
        for (int step = 0; step <= MAX_CHANGES; step++) {
            steps.add(furthest.clone());
            for (int k = -step; k <= step; k += 2) {
                int x = adds(furthest, k, step) ? furthest[at(k + 1)] : furthest[at(k - 1)] + 1;
                while (x < before.size()
                        && x - k < after.size()
                        && before.get(x).equals(after.get(x - k))) {
                    x++;
                }
                furthest[at(k)] = x;
                if (x >= before.size() && x - k >= after.size()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static int at(int diagonal) {
        return diagonal + MAX_CHANGES + 1;
    }

    /** Returns whether the path reaches a diagonal by adding a line, rather than by removing one. */
    private static boolean adds(int[] furthest, int k, int step) {
        return k == -step || (k != step && furthest[at(k - 1)] < furthest[at(k + 1)]);
    }

    /** Follows the path back from the ends of the texts. */
    private List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        int x = before.size();
        int y = after.size();
        for (int step = steps.size() - 1; step > 0; step--) {
            int[] furthest = steps.get(step);
            boolean added = adds(furthest, x - y, step);
            int previous = added ? x - y + 1 : x - y - 1;
            int fromX = furthest[at(previous)];
            while (x > fromX && y > fromX - previous) {
                lines.add(new Line(LineChange.SAME, before.get(--x)));
                y--;
            }
            lines.add(
                    added ? new Line(LineChange.ADDED, after.get(--y)) : new Line(LineChange.REMOVED, before.get(--x)));
        }
        while (x > 0) {
            lines.add(new Line(LineChange.SAME, before.get(--x)));
        }
        return lines.reversed();
    }

    private static List<Line> shortened(List<Line> lines) {
        List<Line> shown = new ArrayList<>();
        for (int start = 0, end; start < lines.size(); start = end) {
            end = start + 1;
            if (lines.get(start).change() != LineChange.SAME) {
                shown.add(lines.get(start));
                continue;
            }
            while (end < lines.size() && lines.get(end).change() == LineChange.SAME) {
                end++;
            }
            int head = start == 0 ? 0 : CONTEXT;
            int tail = end == lines.size() ? 0 : CONTEXT;
            int skipped = end - start - head - tail;
            if (skipped <= 1) {
                shown.addAll(lines.subList(start, end));
            } else {
                shown.addAll(lines.subList(start, start + head));
                shown.add(new Line(LineChange.SKIPPED, Integer.toString(skipped)));
                shown.addAll(lines.subList(end - tail, end));
            }
        }
        return shown;
    }
}
