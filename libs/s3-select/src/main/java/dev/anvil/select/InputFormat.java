package dev.anvil.select;

/** The format of the object. */
sealed interface InputFormat {
    /** The meaning of the first record. */
    enum HeaderInfo {
        NONE,
        USE,
        IGNORE
    }

    /**
     * @param comment begins records that are ignored
     * @param quotedDelimiters whether record delimiters within quotes are a part of the field
     */
    record Csv(CsvFormat format, HeaderInfo header, char comment, boolean quotedDelimiters) implements InputFormat {}

    /** A sequence of JSON documents. With {@code lines}, each is on a line of its own. */
    record Json(boolean lines) implements InputFormat {}

    default String recordDelimiter() {
        return this instanceof Csv csv ? csv.format().recordDelimiter() : "\n";
    }

    default boolean hasHeader() {
        return this instanceof Csv csv && csv.header() != HeaderInfo.NONE;
    }
}
