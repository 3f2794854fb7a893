package dev.anvil.select.sql;

import java.util.List;

/** A record to which the query is applied. */
public interface Row {
    /**
     * Returns the value at this path below the record, which is the record itself if the path is empty.
     *
     * @param evaluationLimit counts the attributes that are searched
     */
    Value get(AttributePath path, WorkLimit evaluationLimit);

    /** Returns all columns, for {@code SELECT *}. */
    List<Column> columns();

    /** A column of a record or of the result. */
    record Column(String name, Value value) {}
}
