package dev.anvil.console.object;

import dev.anvil.console.page.ProblemException;
import org.springframework.http.HttpStatus;

/**
 * How far a search has come.
 *
 * @param files the number of files that were searched
 * @param token the token of the next {@link RecursiveListingPage}, or empty
 * @param key the last key that was searched, or empty
 */
public record ObjectSearchCursor(long files, String token, String key) {

    static final ObjectSearchCursor START = new ObjectSearchCursor(0, "", "");

    /** A page searches this many files by itself, and then asks whether to continue. */
    private static final int AUTOMATIC_FILES = 50_000;

    /** Tells the text of a cursor from a continuation token of S3, which contains no spaces. */
    static boolean isCursor(String text) {
        return text.contains(" ");
    }

    static ObjectSearchCursor parse(String text) {
        String[] parts = text.split(" ", 3);
        if (parts.length < 3 || !parts[0].matches("[0-9]{1,15}")) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, "The search cannot continue", "Begin it again.");
        }
        return new ObjectSearchCursor(Long.parseLong(parts[0]), parts[1], parts[2]);
    }

    String text() {
        return files + " " + token + " " + key;
    }

    ObjectSearchCursor after(RecursiveListingPage page) {
        return new ObjectSearchCursor(
                files + page.files(),
                page.next() == null ? "" : page.next(),
                page.objects().isEmpty() ? key : page.objects().getLast().key());
    }

    /** Returns whether the search waits for a click here. */
    public boolean pauses() {
        return files >= AUTOMATIC_FILES && files % AUTOMATIC_FILES < RecursiveListingPage.PAGE_SIZE;
    }
}
