package dev.anvil.console.preview.parquet;

import dev.anvil.console.preview.ByteRangeReader;
import io.airlift.compress.v3.lz4.Lz4JavaDecompressor;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.airlift.compress.v3.zstd.ZstdJavaDecompressor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Type;
import org.jspecify.annotations.Nullable;
import shaded.parquet.org.apache.thrift.TBase;
import shaded.parquet.org.apache.thrift.TException;
import shaded.parquet.org.apache.thrift.protocol.TCompactProtocol;
import shaded.parquet.org.apache.thrift.transport.TIOStreamTransport;

/**
 * The values of one column at the beginning of a file, from the first <a
 * href="https://parquet.apache.org/docs/file-format/data-pages/">data page</a> and its dictionary.
 */
final class FirstPageDecoder {
    /** Most pages are small, and most of the others have 1 MiB. */
    private static final List<Integer> READ_BYTES = List.of(64 << 10, 3 << 19);

    private static final int MAX_BYTES = READ_BYTES.getLast();
    private static final int MAX_THRIFT_BYTES = 128 << 10;

    /** The maximum number of list elements in all shown rows together. */
    private static final int MAX_ELEMENTS = 20_000;

    private static final int MAX_DICTIONARY = 50_000;

    private final ParquetColumn column;
    private final CompressionCodec codec;
    private final int rows;
    private @Nullable ByteBuffer dictionary;

    private FirstPageDecoder(ParquetColumn column, CompressionCodec codec, int rows) {
        this.column = column;
        this.codec = codec;
        this.rows = rows;
    }

    /**
     * Returns the first rows as text.
     *
     * @param chunk null if the column is encrypted
     * @param rows the number of rows, unless there are fewer
     * @throws RuntimeException if the column is damaged or has an encoding that is not supported
     */
    static List<String> read(ByteRangeReader file, @Nullable ColumnMetaData chunk, ParquetColumn column, int rows)
            throws IOException {
        if (chunk == null) {
            throw new IllegalArgumentException("the column has no metadata");
        }
        long dictionary = chunk.getDictionary_page_offset();
        long start = dictionary > 0 ? Math.min(dictionary, chunk.getData_page_offset()) : chunk.getData_page_offset();
        if (column.maxRepetition() > 1) {
            throw new IllegalArgumentException("lists of lists are not supported");
        }
        for (int bytes : READ_BYTES) {
            try {
                return new FirstPageDecoder(column, chunk.getCodec(), rows)
                        .pages(file.read(start, Math.clamp(chunk.getTotal_compressed_size(), 0, bytes)));
            } catch (BufferUnderflowException e) {
                if (chunk.getTotal_compressed_size() <= bytes) {
                    throw e;
                }
                // The first page is larger.
                continue;
            }
        }
        throw new IllegalArgumentException("the first page is too large");
    }

    private List<String> pages(byte[] chunk) {
        ByteBuffer in = ByteBuffer.wrap(chunk).order(ByteOrder.LITTLE_ENDIAN);
        while (true) {
            PageHeader header = new PageHeader();
            readThrift(in, header);
            ByteBuffer page = slice(in, header.getCompressed_page_size());
            if (header.isSetData_page_header_v2()) {
                return readPageV2(page, header);
            }
            ByteBuffer content = decompress(page, header.getUncompressed_page_size());
            if (header.isSetData_page_header()) {
                return readPageV1(content, header.getData_page_header());
            }
            if (!header.isSetDictionary_page_header() || dictionary != null) {
                throw new IllegalArgumentException("unexpected page");
            }
            dictionary = content;
        }
    }

    /**
     * Reads a structure of the file format. The reading methods of the library would allocate the sizes that the file
     * declares for texts and lists.
     *
     * @throws BufferUnderflowException if it is incomplete or damaged; the fields before that point are set
     */
    static void readThrift(ByteBuffer in, TBase<?, ?> structure) {
        int length = Math.min(in.remaining(), MAX_THRIFT_BYTES);
        ByteArrayInputStream bytes = new ByteArrayInputStream(in.array(), in.position(), length);
        try {
            structure.read(new TCompactProtocol(new TIOStreamTransport(bytes), length, length));
        } catch (TException | RuntimeException | StackOverflowError e) {
            // Thrift skips unknown fields recursively.
            throw (BufferUnderflowException) new BufferUnderflowException().initCause(e);
        }
        in.position(in.position() + length - bytes.available());
    }

    private List<String> readPageV1(ByteBuffer page, DataPageHeader header) {
        int count = limit(header.getNum_values());
        int[] repetitions = column.maxRepetition() == 0
                ? new int[count]
                : integers(slice(page, page.getInt()), width(column.maxRepetition()), count);
        int[] definitions = column.maxDefinition() == 0
                ? new int[count]
                : integers(slice(page, page.getInt()), width(column.maxDefinition()), count);
        return rows(repetitions, definitions, page, header.getEncoding(), count < header.getNum_values());
    }

    private List<String> readPageV2(ByteBuffer page, PageHeader outer) {
        DataPageHeaderV2 header = outer.getData_page_header_v2();
        int count = limit(header.getNum_values());
        ByteBuffer repetition = slice(page, header.getRepetition_levels_byte_length());
        ByteBuffer definition = slice(page, header.getDefinition_levels_byte_length());
        int size = outer.getUncompressed_page_size() - repetition.remaining() - definition.remaining();
        return rows(
                integers(repetition, width(column.maxRepetition()), count),
                integers(definition, width(column.maxDefinition()), count),
                header.isIs_compressed() ? decompress(page, size) : page,
                header.getEncoding(),
                count < header.getNum_values());
    }

    /**
     * @param repetitions for each value 0 if it starts a row
     * @param definitions for each value how many of its optional ancestors and itself exist
     * @param more whether the page contains more values, so that the last row may be incomplete
     */
    private List<String> rows(int[] repetitions, int[] definitions, ByteBuffer in, Encoding encoding, boolean more) {
        int present = 0;
        for (int definition : definitions) {
            present += definition == column.maxDefinition() ? 1 : 0;
        }
        if (repetitions.length == 0 || repetitions[0] != 0) {
            throw new IllegalArgumentException("the page does not start with a row");
        }
        List<String> values = values(in, encoding, present);
        List<List<String>> found = new ArrayList<>();
        int next = 0;
        for (int i = 0; i < definitions.length; i++) {
            if (repetitions[i] == 0) {
                found.add(new ArrayList<>());
            }
            if (definitions[i] == column.maxDefinition()) {
                found.getLast().add(values.get(next++));
            } else if (column.maxRepetition() > 0 && definitions[i] >= column.elementDefinition()) {
                found.getLast().add("null");
            }
        }
        if (more && column.maxRepetition() > 0) {
            found.removeLast();
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException("the first row is too long");
        }
        return found.stream().limit(rows).map(this::text).toList();
    }

    private String text(List<String> row) {
        String text = column.maxRepetition() > 0 && !row.isEmpty()
                ? row.subList(0, Math.min(row.size(), ParquetColumn.MAX_TEXT)).toString()
                : String.join("", row);
        return text.length() > ParquetColumn.MAX_TEXT ? text.substring(0, ParquetColumn.MAX_TEXT) + "…" : text;
    }

    /** Returns how many values of a page are decoded. */
    private int limit(int values) {
        return Math.clamp(values, 0, column.maxRepetition() > 0 ? MAX_ELEMENTS : rows);
    }

    private List<String> values(ByteBuffer in, Encoding encoding, int count) {
        if (count == 0) {
            return List.of();
        }
        if (encoding == Encoding.PLAIN_DICTIONARY || encoding == Encoding.RLE_DICTIONARY) {
            int[] indices = integers(in, in.get(), count);
            int largest = -1;
            for (int index : indices) {
                largest = Math.max(largest, index);
            }
            if (largest >= MAX_DICTIONARY) {
                throw new IllegalArgumentException("the dictionary is too large");
            }
            if (dictionary == null) {
                throw new IllegalArgumentException("the column has no dictionary");
            }
            List<String> entries = plain(dictionary, largest + 1);
            List<String> values = new ArrayList<>(count);
            for (int index : indices) {
                values.add(entries.get(index));
            }
            return values;
        }
        if (column.element().getType() == Type.BOOLEAN && (encoding == Encoding.PLAIN || encoding == Encoding.RLE)) {
            int[] bits = encoding == Encoding.RLE ? integers(slice(in, in.getInt()), 1, count) : packed(in, 1, count);
            List<String> values = new ArrayList<>(count);
            for (int bit : bits) {
                values.add(Boolean.toString(bit == 1));
            }
            return values;
        }
        if (encoding != Encoding.PLAIN) {
            throw new IllegalArgumentException("the encoding " + encoding + " is not supported");
        }
        return plain(in, count);
    }

    private List<String> plain(ByteBuffer in, int count) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            values.add(column.read(in));
        }
        return values;
    }

    /**
     * Decodes the <a href="https://parquet.apache.org/docs/file-format/data-pages/encodings/#RLE">hybrid of run-length
     * encoding and bit-packing</a>.
     */
    private static int[] integers(ByteBuffer in, int width, int count) {
        int[] integers = new int[count];
        if (width == 0) {
            return integers;
        }
        for (int i = 0; i < count; ) {
            long head = varint(in);
            long run = Math.min(head >>> 1, count);
            int length = (int) Math.min(count - i, (head & 1) == 0 ? run : run * 8);
            if (length <= 0) {
                throw new IllegalArgumentException("a run of values is empty");
            }
            if ((head & 1) == 0) {
                int value = packed(in, (width + 7) / 8 * 8, 1)[0];
                Arrays.fill(integers, i, i + length, value);
            } else {
                System.arraycopy(packed(in, width, length), 0, integers, i, length);
            }
            i += length;
        }
        return integers;
    }

    private static long varint(ByteBuffer in) {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }

    /** Reads integers of a few bits each, the lowest bit first. */
    private static int[] packed(ByteBuffer in, int width, int count) {
        if (width < 0 || width > Integer.SIZE) {
            throw new IllegalArgumentException("integers of " + width + " bits");
        }
        int[] integers = new int[count];
        long bits = 0;
        int available = 0;
        for (int i = 0; i < count; i++) {
            for (; available < width; available += Byte.SIZE) {
                bits |= (in.get() & 0xffL) << available;
            }
            integers[i] = (int) (bits & ((1L << width) - 1));
            bits >>>= width;
            available -= width;
        }
        return integers;
    }

    private static int width(int largest) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(largest);
    }

    private static ByteBuffer slice(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer slice = in.slice(in.position(), length).order(ByteOrder.LITTLE_ENDIAN);
        in.position(in.position() + length);
        return slice;
    }

    private ByteBuffer decompress(ByteBuffer page, int size) {
        if (size < 0 || size > MAX_BYTES) {
            throw new IllegalArgumentException("the page is too large");
        }
        byte[] content = new byte[size];
        try {
            if (decompressInto(content, page) == size) {
                return ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
            }
        } catch (IOException | RuntimeException | StackOverflowError e) {
            // The library reports damage with several kinds of exceptions, of which it documents only one.
            // GZIPInputStream calls itself for each part of a file that consists of several ones.
            throw new IllegalArgumentException("the page cannot be decompressed", e);
        }
        throw new IllegalArgumentException("the page is shorter than declared");
    }

    /** Returns the number of bytes written. */
    private int decompressInto(byte[] content, ByteBuffer page) throws IOException {
        byte[] in = page.array();
        int from = page.arrayOffset() + page.position();
        int length = page.remaining();
        return switch (codec) {
            case UNCOMPRESSED -> new ByteArrayInputStream(in, from, length).readNBytes(content, 0, content.length);
            case SNAPPY -> new SnappyJavaDecompressor().decompress(in, from, length, content, 0, content.length);
            case ZSTD -> new ZstdJavaDecompressor().decompress(in, from, length, content, 0, content.length);
            case LZ4_RAW -> new Lz4JavaDecompressor().decompress(in, from, length, content, 0, content.length);
            case GZIP -> {
                try (var gzip = new GZIPInputStream(new ByteArrayInputStream(in, from, length))) {
                    yield gzip.readNBytes(content, 0, content.length);
                }
            }
            default -> throw new IllegalArgumentException("the compression " + codec + " is not supported");
        };
    }
}
