package dev.anvil.console.object;

import dev.anvil.api.v1.FindResponse;
import dev.anvil.api.v1.FoundObject;
import dev.anvil.console.page.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.http.HttpStatus;

/**
 * How far a search has come.
 *
 * @param started the time from which ages are counted on all pages
 * @param files the number of files that were searched
 * @param bytes the size of the matches
 * @param restricted whether the search leaves out files that the person may not read
 * @param token the token of the next page, or empty
 * @param key the last match, or empty
 */
public record SearchProgress(
        Instant started,
        long pages,
        long files,
        long matches,
        long bytes,
        boolean restricted,
        String token,
        String key) {
    /** The browser requests this many pages by itself, and then asks whether to continue. */
    private static final int AUTOMATIC_PAGES = 100;

    private static final Pattern FORMAT = Pattern.compile("([0-9]{1,18}) ".repeat(5) + "(\\S+) (.*)", Pattern.DOTALL);

    /** Tells the text of a progress from a continuation token of S3, which contains no spaces. */
    static boolean isIn(String text) {
        return text.contains(" ");
    }

    /** Returns the progress in the text, or else the beginning of a search. */
    static SearchProgress parse(String text, Instant now) {
        if (!isIn(text)) {
            return new SearchProgress(Instant.ofEpochMilli(now.toEpochMilli()), 0, 0, 0, 0, false, "", "");
        }
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, "The search cannot continue", "Begin it again.");
        }
        return new SearchProgress(
                Instant.ofEpochMilli(Long.parseLong(parts.group(1))),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Long.parseLong(parts.group(4)),
                Long.parseLong(parts.group(5)),
                false,
                parts.group(6),
                parts.group(7));
    }

    String text() {
        return "%s %s %s %s %s %s %s".formatted(started.toEpochMilli(), pages, files, matches, bytes, token, key);
    }

    SearchProgress after(FindResponse page) {
        List<FoundObject> found = page.getObjectsList();
        return new SearchProgress(
                started,
                pages + 1,
                files + page.getSearched(),
                matches
                        + found.stream()
                                .filter(object -> !object.getKey().endsWith("/"))
                                .count(),
                bytes + found.stream().mapToLong(FoundObject::getSize).sum(),
                page.getRestricted(),
                page.getNextPageToken(),
                found.isEmpty() ? key : found.getLast().getKey());
    }

    /** Returns whether the search waits for a click here. */
    public boolean pauses() {
        return pages % AUTOMATIC_PAGES == 0;
    }
}
