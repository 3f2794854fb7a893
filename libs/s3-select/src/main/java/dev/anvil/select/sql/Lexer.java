package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;

/** Splits an expression into tokens. */
final class Lexer {
    enum Kind {
        WORD,
        QUOTED_NAME,
        TEXT,
        NUMBER,
        /** A literal in backquotes, such as a time. */
        ION,
        SYMBOL,
        END
    }

    /** @param text without the quotes */
    record Token(Kind kind, String text) {
        private static final int MAX_EXCERPT_CHARS = 50;

        boolean is(String wordOrSymbol) {
            return (kind == Kind.WORD || kind == Kind.SYMBOL) && text.equalsIgnoreCase(wordOrSymbol);
        }

        /** Returns the beginning of the text for error messages. */
        String excerpt() {
            return text.length() > MAX_EXCERPT_CHARS ? text.substring(0, MAX_EXCERPT_CHARS) + "..." : text;
        }
    }

    private final String expression;
    private int position;

    Lexer(String expression) {
        this.expression = expression;
    }

    Token next() {
        while (position < expression.length() && Character.isWhitespace(expression.charAt(position))) {
            position++;
        }
        if (position == expression.length()) {
            return new Token(Kind.END, "the end");
        }
        char c = expression.charAt(position);
        int start = position;
        if (Character.isLetter(c) || c == '_') {
            while (Character.isLetterOrDigit(at(position)) || at(position) == '_' || at(position) == '$') {
                position++;
            }
            return new Token(Kind.WORD, expression.substring(start, position));
        }
        if (isDigit(c) || c == '.' && isDigit(at(position + 1))) {
            skipNumber();
            return new Token(Kind.NUMBER, expression.substring(start, position));
        }
        return switch (c) {
            case '\'' -> new Token(Kind.TEXT, quoted(c));
            case '"' -> new Token(Kind.QUOTED_NAME, quoted(c));
            case '`' -> new Token(Kind.ION, quoted(c));
            default -> symbol(c);
        };
    }

    private Token symbol(char c) {
        String two = String.valueOf(new char[] {c, at(position + 1)});
        String symbol = switch (two) {
            case "<=", ">=", "<>", "!=", "||" -> two;
            default -> String.valueOf(c);
        };
        if (symbol.length() == 1 && "+-*/%=<>(),.;[]".indexOf(c) < 0) {
            throw new S3ErrorException(
                    S3ErrorCode.LEXER_INVALID_CHAR, "The SQL expression contains an invalid character: " + c);
        }
        position += symbol.length();
        return new Token(Kind.SYMBOL, symbol);
    }

    private void skipNumber() {
        while (isDigit(at(position)) || at(position) == '.') {
            position++;
        }
        if (at(position) == 'e' || at(position) == 'E') {
            int digits = at(position + 1) == '+' || at(position + 1) == '-' ? position + 2 : position + 1;
            if (isDigit(at(digits))) {
                position = digits;
                while (isDigit(at(position))) {
                    position++;
                }
            }
        }
    }

    /** Two quotes stand for one. */
    private String quoted(char quote) {
        StringBuilder text = new StringBuilder();
        for (position++; position < expression.length(); position++) {
            char c = expression.charAt(position);
            if (c == quote) {
                position++;
                if (at(position) != quote) {
                    return text.toString();
                }
            }
            text.append(c);
        }
        throw new S3ErrorException(
                S3ErrorCode.LEXER_INVALID_LITERAL, "The SQL expression ends within quotation marks: " + quote);
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Returns a character that has no meaning after the end. */
    private char at(int index) {
        return index < expression.length() ? expression.charAt(index) : '\0';
    }
}
