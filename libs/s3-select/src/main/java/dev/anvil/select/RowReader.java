package dev.anvil.select;

import dev.anvil.select.sql.Row;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads the records of an object one by one. */
interface RowReader {
    /** The maximum length of a record, as on AWS. */
    int MAX_RECORD_LENGTH = 1 << 20;

    /** Returns the next record, which is valid until the next call, or null at the end. */
    @Nullable
    Row next() throws IOException;
}
