package dev.anvil.policy;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Matches text against a pattern with asterisks (any text) and question marks (one character).
 *
 * <p>Patterns and texts are untrusted, so the time must not grow with the product of their lengths. The parts before
 * the first and after the last asterisk are compared in place. Each part between two asterisks is searched once,
 * starting at the end of the previous match: the leftmost match leaves the most text for the following parts. The
 * search is Shift-And, which processes 64 characters of the part at a time and supports question marks (Baeza-Yates and
 * Gonnet, "A New Approach to Text Searching", 1992).
 */
final class Wildcard {
    private static final int ANY_TEXT = -1;
    private static final int ANY_CHARACTER = -2;
    /** The following character is matched literally. */
    private static final char QUOTE = '\0';

    private final int[] tokens;
    private final boolean matchesEverything;

    private Wildcard(int[] tokens) {
        this.tokens = tokens;
        this.matchesEverything = tokens.length == 1 && tokens[0] == ANY_TEXT;
    }

    static Wildcard of(String pattern) {
        return new Wildcard(tokens(pattern));
    }

    /** Returns whether the text contains a wildcard or a quoted character. */
    static boolean isIn(String pattern) {
        return pattern.indexOf('*') >= 0 || pattern.indexOf('?') >= 0 || pattern.indexOf(QUOTE) >= 0;
    }

    /** Quotes the text, so that it is matched literally. */
    static String quote(String text) {
        StringBuilder quoted = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '*' || c == '?' || c == QUOTE) {
                quoted.append(QUOTE);
            }
            quoted.append(c);
        }
        return quoted.toString();
    }

    static boolean matches(String pattern, String text) {
        return of(pattern).matches(text);
    }

    /** Returns the number of characters and wildcards. */
    int length() {
        return tokens.length;
    }

    /** Returns the characters before the first wildcard, followed by an asterisk if there is one. */
    String start() {
        StringBuilder start = new StringBuilder();
        for (int token : tokens) {
            if (token < 0) {
                return start.append('*').toString();
            }
            start.append((char) token);
        }
        return start.toString();
    }

    boolean matches(String text) {
        return matchesEverything || matches(tokens, text);
    }

    /** Returns whether the pattern matches at least one longer text that starts with the prefix. */
    boolean matchesSomeWithPrefix(String prefix) {
        for (int i = 0; i < prefix.length(); i++) {
            if (i == tokens.length) {
                return false;
            }
            if (tokens[i] == ANY_TEXT) {
                return true;
            }
            if (tokens[i] != ANY_CHARACTER && tokens[i] != prefix.charAt(i)) {
                return false;
            }
        }
        return tokens.length > prefix.length();
    }

    /** Returns whether the pattern matches every text that starts with the prefix. */
    boolean matchesAllWithPrefix(String prefix) {
        return tokens.length > 0 && tokens[tokens.length - 1] == ANY_TEXT && matches(tokens, prefix);
    }

    private static int[] tokens(String pattern) {
        int[] tokens = new int[pattern.length()];
        int count = 0;
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (c == QUOTE && i + 1 < pattern.length()) {
                tokens[count++] = pattern.charAt(++i);
            } else {
                tokens[count++] = c == '*' ? ANY_TEXT : c == '?' ? ANY_CHARACTER : c;
            }
        }
        return Arrays.copyOf(tokens, count);
    }

    private static boolean matches(int[] pattern, String text) {
        int head = nextAsterisk(pattern, 0);
        if (head == pattern.length) {
            return text.length() == head && matchesAt(pattern, 0, head, text, 0);
        }
        int last = pattern.length - 1;
        while (pattern[last] != ANY_TEXT) {
            last--;
        }
        int end = text.length() - (pattern.length - last - 1);
        if (head > end
                || !matchesAt(pattern, 0, head, text, 0)
                || !matchesAt(pattern, last + 1, pattern.length, text, end)) {
            return false;
        }
        int index = head;
        for (int begin = head + 1; begin <= last; begin = nextAsterisk(pattern, begin) + 1) {
            index = search(pattern, begin, nextAsterisk(pattern, begin), text, index, end);
            if (index < 0) {
                return false;
            }
        }
        return true;
    }

    private static int nextAsterisk(int[] pattern, int from) {
        int index = from;
        while (index < pattern.length && pattern[index] != ANY_TEXT) {
            index++;
        }
        return index;
    }

    private static boolean matchesAt(int[] pattern, int begin, int end, String text, int index) {
        for (int i = begin; i < end; i++) {
            if (pattern[i] != ANY_CHARACTER && pattern[i] != text.charAt(index + i - begin)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the end of the leftmost match of a part of the pattern, or a negative number. */
    private static int search(int[] pattern, int begin, int end, String text, int from, int to) {
        int length = end - begin;
        if (length == 0) {
            return from;
        }
        if (length > to - from) {
            return -1;
        }
        Masks masks = new Masks(pattern, begin, end);
        // Bit i is set if the last i + 1 characters match the beginning of the part.
        long[] state = new long[masks.words];
        int lastWord = (length - 1) >> 6;
        long lastBit = 1L << (length - 1);
        for (int index = from; index < to; index++) {
            long[] mask = masks.of(text.charAt(index));
            long carry = 1;
            for (int word = 0; word < state.length; word++) {
                long old = state[word];
                state[word] = (old << 1 | carry) & mask[word];
                carry = old >>> 63;
            }
            if ((state[lastWord] & lastBit) != 0) {
                return index + 1;
            }
        }
        return -1;
    }

    /** For each character, a bit mask of its positions in a part of the pattern. */
    private static final class Masks {
        private static final int ASCII = 128;

        private final int words;
        private final long[] defaultMask;
        private final long[][] asciiMasks = new long[ASCII][];
        private final Map<Character, long[]> otherMasks = new HashMap<>();

        Masks(int[] pattern, int begin, int end) {
            words = (end - begin + 63) >> 6;
            defaultMask = new long[words];
            for (int i = begin; i < end; i++) {
                if (pattern[i] == ANY_CHARACTER) {
                    set(defaultMask, i - begin);
                }
            }
            Arrays.fill(asciiMasks, defaultMask);
            for (int i = begin; i < end; i++) {
                if (pattern[i] != ANY_CHARACTER) {
                    set(writableMask((char) pattern[i]), i - begin);
                }
            }
        }

        long[] of(char c) {
            return c < ASCII ? asciiMasks[c] : otherMasks.getOrDefault(c, defaultMask);
        }

        private long[] writableMask(char c) {
            if (c >= ASCII) {
                return otherMasks.computeIfAbsent(c, _ -> defaultMask.clone());
            }
            if (asciiMasks[c] == defaultMask) {
                asciiMasks[c] = defaultMask.clone();
            }
            return asciiMasks[c];
        }

        private static void set(long[] mask, int bit) {
            mask[bit >> 6] |= 1L << bit;
        }
    }
}
