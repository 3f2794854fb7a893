package dev.anvil.select;

/**
 * The format of CSV in the input or the result.
 *
 * @param recordDelimiter one or two characters
 */
record CsvFormat(char fieldDelimiter, String recordDelimiter, char quote, char quoteEscape) {
    static final CsvFormat DEFAULT = new CsvFormat(',', "\n", '"', '"');
}
