package dev.anvil.console.preview.parquet;

import dev.anvil.console.preview.ByteRangeReader;
import dev.anvil.console.preview.Preview;
import dev.anvil.console.preview.Preview.Table;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.FileMetaData;
import org.jspecify.annotations.Nullable;

/**
 * Shows the first rows and the columns of a Parquet file, which the <a
 * href="https://parquet.apache.org/docs/file-format/">footer</a> describes.
 */
public final class ParquetPreview {
    private static final int MAGIC = 0x31524150; // PAR1
    private static final int TRAILER_BYTES = 8;
    private static final int SMALL_FILE_BYTES = 1 << 20;
    private static final int MAX_ROWS = 20;
    private static final int MAX_COLUMNS = 30;

    /** The limit for all columns together. Those that are not begun within it have no preview. */
    private static final long MAX_READ_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The part of the footer that is read. Its structures can need 80 times as much memory. */
    private static final int MAX_FOOTER_BYTES = 128 << 10;

    /** The memory that a preview can need: the footer, and a page with its dictionary, also decompressed. */
    public static final int MAX_MEMORY_BYTES = 24 << 20;

    private ParquetPreview() {}

    /** Returns nothing if this is no Parquet file. */
    public static @Nullable Preview read(long size, ByteRangeReader file) throws IOException {
        if (size <= TRAILER_BYTES) {
            return null;
        }
        if (size <= SMALL_FILE_BYTES) {
            byte[] whole = file.read(0, (int) size);
            return readFooter(size, (start, length) -> part(whole, start, length));
        }
        return readFooter(size, (start, length) -> {
            if (start < 0 || start >= size || length <= 0) {
                throw new IllegalArgumentException("a part is outside of the file");
            }
            return file.read(start, length);
        });
    }

    private static byte[] part(byte[] whole, long start, int length) {
        int from = (int) Math.min(start, whole.length);
        return Arrays.copyOfRange(whole, from, (int) Math.min((long) from + length, whole.length));
    }

    private static @Nullable Preview readFooter(long size, ByteRangeReader file) throws IOException {
        try {
            ByteBuffer trailer = ByteBuffer.wrap(file.read(size - TRAILER_BYTES, TRAILER_BYTES))
                    .order(ByteOrder.LITTLE_ENDIAN);
            int length = trailer.getInt();
            long start = size - TRAILER_BYTES - length;
            if (trailer.getInt() != MAGIC || length <= 0 || start < 0) {
                return null;
            }
            FileMetaData metadata = metadata(file.read(start, Math.min(length, MAX_FOOTER_BYTES)));
            List<ParquetColumn> columns = ParquetColumn.of(metadata.getSchema());
            long total = metadata.getNum_rows();
            List<ColumnChunk> chunks = metadata.getRow_groupsSize() == 0
                    ? List.of()
                    : metadata.getRow_groups().getFirst().getColumns();
            List<Table> tables = new ArrayList<>();
            List<List<String>> rows = rows(file, chunks, columns);
            if (rows.size() > 1) {
                tables.add(new Table("First %d of %,d rows".formatted(rows.size() - 1, total), rows));
            }
            tables.add(new Table("Columns", describe(columns)));
            int shown = rows.getFirst().size();
            String remark = rows.size() <= 1
                    ? "%,d rows".formatted(total)
                    : shown < columns.size() ? "The rows are shown without some of the columns." : "";
            return new Preview(remark, tables, columns.size() > ParquetColumn.MAX_COLUMNS);
        } catch (BufferUnderflowException | IllegalArgumentException _) {
            return null;
        }
    }

    private static List<List<String>> describe(List<ParquetColumn> columns) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Column", "Type", "Nulls"));
        for (ParquetColumn column : columns) {
            rows.add(List.of(column.path(), column.type(), column.isNullable() ? "yes" : "no"));
        }
        return rows;
    }

    /** The schema, the number of rows and the first row group come first, so the rest of the footer may be missing. */
    private static FileMetaData metadata(byte[] footer) {
        FileMetaData metadata = new FileMetaData();
        try {
            FirstPageDecoder.readThrift(ByteBuffer.wrap(footer), metadata);
        } catch (BufferUnderflowException e) {
            if (!metadata.isSetSchema() || !metadata.isSetNum_rows()) {
                throw e;
            }
        }
        return metadata;
    }

    /** Returns the names of the columns and the rows that all of them have in their first page. */
    private static List<List<String>> rows(ByteRangeReader file, List<ColumnChunk> chunks, List<ParquetColumn> columns)
            throws IOException {
        List<String> names = new ArrayList<>();
        List<List<String>> values = new ArrayList<>();
        long startNanos = System.nanoTime();
        int count = Math.min(MAX_COLUMNS, Math.min(chunks.size(), columns.size()));
        for (int i = 0; i < count && System.nanoTime() - startNanos < MAX_READ_NANOS; i++) {
            try {
                values.add(FirstPageDecoder.read(file, chunks.get(i).getMeta_data(), columns.get(i), MAX_ROWS));
                names.add(columns.get(i).title());
            } catch (BufferUnderflowException
                    | IllegalArgumentException
                    | IndexOutOfBoundsException
                    | ArithmeticException
                    | DateTimeException _) {
                // This column is damaged or has an encoding that is not supported. The others are shown.
                continue;
            }
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(names);
        int complete = values.stream().mapToInt(List::size).min().orElse(0);
        for (int row = 0; row < complete; row++) {
            int index = row;
            rows.add(values.stream().map(column -> column.get(index)).toList());
        }
        return rows;
    }
}
