package dev.anvil.console.preview.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.console.preview.Preview;
import dev.anvil.console.preview.Preview.Table;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParquetPreviewTest {
    /** The files have three rows and were written by Apache Arrow. */
    private static byte[] file(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(ParquetPreviewTest.class.getResourceAsStream(name))) {
            return in.readAllBytes();
        }
    }

    private static @Nullable Preview read(byte[] file) throws IOException {
        return ParquetPreview.read(
                file.length,
                (start, length) -> Arrays.copyOfRange(file, (int) start, (int) Math.min(start + length, file.length)));
    }

    @Test
    void showsTheColumnsWithTheirTypes() throws IOException {
        Preview preview = Objects.requireNonNull(read(file("people.parquet")));
        assertThat(preview.text()).isEmpty();
        assertThat(preview.tables()).last().extracting(Table::title).isEqualTo("Columns");
        assertThat(preview.tables().getLast().rows())
                .containsExactly(
                        List.of("Column", "Type", "Nulls"),
                        List.of("id", "int64", "no"),
                        List.of("name", "string", "yes"),
                        List.of("price", "decimal(10, 2)", "yes"),
                        List.of("active", "boolean", "yes"),
                        List.of("since", "timestamp", "yes"),
                        List.of("tags.list.element", "string", "yes"),
                        List.of("address.city", "string", "yes"),
                        List.of("address.zip", "int32", "yes"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "snappy", "gzip", "zstd", "lz4", "plain", "pages-v2"})
    void showsTheFirstRows(String name) throws IOException {
        Preview preview = Objects.requireNonNull(read(file(name + ".parquet")));
        assertThat(preview.tables().getFirst())
                .isEqualTo(new Table(
                        "First 3 of 3 rows",
                        List.of(
                                List.of("id", "name", "score", "active", "day", "at", "price", "tags"),
                                List.of(
                                        "0",
                                        "Ada",
                                        "1.5",
                                        "true",
                                        "2026-12-01",
                                        "2026-12-01T08:30:00Z",
                                        "12.50",
                                        "[a, b]"),
                                List.of("1", "Grace", "2.5", "", "2026-12-01", "2026-12-01T08:30:01Z", "", ""),
                                List.of(
                                        "2",
                                        "",
                                        "-0.25",
                                        "false",
                                        "2026-12-01",
                                        "2026-12-01T08:30:02Z",
                                        "-0.01",
                                        "[c, null]"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "snappy", "gzip", "zstd", "lz4"})
    void showsNoValuesOfAPageThatIsShorterThanDeclared(String name) throws IOException {
        byte[] file = file(name + ".parquet");
        int firstPage = "PAR1".length();
        PageHeader header = Util.readPageHeader(new ByteArrayInputStream(file, firstPage, file.length - firstPage));
        ByteArrayOutputStream changed = new ByteArrayOutputStream();
        Util.writePageHeader(header.setUncompressed_page_size(header.getUncompressed_page_size() + 1), changed);
        ByteBuffer.wrap(file).put(firstPage, changed.toByteArray());

        Table values = Objects.requireNonNull(read(file)).tables().getFirst();

        assertThat(values.rows().get(1)).contains("Ada").doesNotContain("0");
    }

    @Test
    void showsRowsAlthoughOnlyTheBeginningOfTheFooterIsRead() throws IOException {
        byte[] file = file("none.parquet");
        int length = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(file.length - 8);
        FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(file, file.length - 8 - length, length));
        footer.setRow_groups(Collections.nCopies(1_000, footer.getRow_groups().getFirst()));
        ByteArrayOutputStream large = new ByteArrayOutputStream();
        large.write(file);
        Util.writeFileMetaData(footer, large);
        large.write(ByteBuffer.allocate(4)
                .putInt(Integer.reverseBytes(large.size() - file.length))
                .array());
        large.write(file, file.length - 4, 4);

        assertThat(read(large.toByteArray())).isEqualTo(read(file));
    }

    /** A list of billions of elements in a few bytes, and lists nested 200,000 deep. */
    @Test
    void declaredSizesAllocateNoMemory() throws IOException {
        String trailer = "50415231";
        assertThat(read(HexFormat.of().parseHex("19f1ffffffff7f" + "07000000" + trailer)))
                .isNull();
        byte[] nested = new byte[200_008];
        Arrays.fill(nested, (byte) 0x19);
        ByteBuffer.wrap(nested)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(200_000, 200_000)
                .putInt(200_004, 0x31524150);
        assertThat(read(nested)).isNull();
    }

    @RunsIn(Level.CI)
    @Test
    void damagedFilesCauseNoFailure() throws IOException {
        assertThat(read("no Parquet at all".getBytes(java.nio.charset.StandardCharsets.UTF_8)))
                .isNull();
        byte[] file = file("zstd.parquet");
        Random random = Seed.random();
        for (int run = 0; run < 20_000; run++) {
            byte[] damaged = file.clone();
            for (int i = 0; i < 3; i++) {
                damaged[random.nextInt(file.length)] = (byte) random.nextInt();
            }
            Preview preview = read(damaged);
            assertThat(preview == null || preview.tables().getLast().rows().size() <= 502)
                    .isTrue();
        }
    }
}
