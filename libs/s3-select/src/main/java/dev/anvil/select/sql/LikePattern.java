package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.Arrays;

/**
 * A pattern of LIKE: {@code %} matches any characters, {@code _} matches one. Only the last {@code %} is retried, so
 * the time is at most proportional to the product of both lengths.
 */
final class LikePattern {
    private static final int ANY = -1;
    private static final int ONE = -2;
    private static final int STEPS_PER_CHECK = 4_096;

    /** Characters, {@link #ANY} or {@link #ONE}. */
    private final int[] elements;

    private LikePattern(int[] elements) {
        this.elements = elements;
    }

    /** @param escape the character before a literal {@code %} or {@code _}; empty for none */
    static LikePattern of(String source, String escape) {
        if (escape.codePointCount(0, escape.length()) > 1) {
            throw new S3ErrorException(S3ErrorCode.LIKE_INVALID_INPUTS, "ESCAPE needs a single character.");
        }
        int escapeCharacter = escape.isEmpty() ? ANY : escape.codePointAt(0);
        int[] characters = source.codePoints().toArray();
        int[] elements = new int[characters.length];
        int count = 0;
        for (int i = 0; i < characters.length; i++) {
            int c = characters[i];
            if (c == escapeCharacter) {
                if (++i == characters.length) {
                    throw new S3ErrorException(
                            S3ErrorCode.LIKE_INVALID_INPUTS, "The pattern of LIKE ends with the escape character.");
                }
                elements[count++] = characters[i];
            } else {
                elements[count++] = c == '%' ? ANY : c == '_' ? ONE : c;
            }
        }
        return new LikePattern(Arrays.copyOf(elements, count));
    }

    boolean matches(String text, WorkLimit evaluationLimit) {
        int position = 0;
        int element = 0;
        int retryPosition = 0;
        int retryElement = -1;
        int steps = 0;
        while (position < text.length()) {
            if (++steps == STEPS_PER_CHECK) {
                evaluationLimit.add(steps);
                steps = 0;
            }
            int c = text.codePointAt(position);
            if (element < elements.length && elements[element] == ANY) {
                retryElement = ++element;
                retryPosition = position;
            } else if (element < elements.length && (elements[element] == ONE || elements[element] == c)) {
                element++;
                position += Character.charCount(c);
            } else if (retryElement >= 0) {
                // The last % also matches the next character.
                element = retryElement;
                retryPosition += Character.charCount(text.codePointAt(retryPosition));
                position = retryPosition;
            } else {
                return false;
            }
        }
        while (element < elements.length && elements[element] == ANY) {
            element++;
        }
        return element == elements.length;
    }
}
