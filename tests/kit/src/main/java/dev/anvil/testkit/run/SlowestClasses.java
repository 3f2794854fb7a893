package dev.anvil.testkit.run;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The test classes that took longest, including the starts of their servers, according to Maven's output. */
final class SlowestClasses {
    private static final Pattern END_OF_A_CLASS = Pattern.compile("Time elapsed: (\\d+)\\S* s.* -- in \\S*\\.(\\w+)$");
    private static final int MAX_CLASSES = 20;
    private static final int MIN_SECONDS = 10;

    private final Map<String, Integer> seconds = new HashMap<>();

    synchronized void accept(String line) {
        Matcher end = END_OF_A_CLASS.matcher(line);
        if (end.find()) {
            seconds.merge(end.group(2), Integer.parseInt(end.group(1)), Integer::sum);
        }
    }

    synchronized String report() {
        String rows = seconds.entrySet().stream()
                .filter(entry -> entry.getValue() >= MIN_SECONDS)
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(MAX_CLASSES)
                .map(entry -> "%3d:%02d  %s%n".formatted(entry.getValue() / 60, entry.getValue() % 60, entry.getKey()))
                .collect(Collectors.joining());
        return rows.isEmpty() ? "" : "\nThe slowest classes:\n" + rows;
    }
}
