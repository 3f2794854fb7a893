package dev.anvil.console.object;

import dev.anvil.console.limit.ConsoleMemoryLimits;
import dev.anvil.console.preview.FileKind;
import dev.anvil.console.preview.Preview;
import dev.anvil.console.preview.PreviewFrame;
import dev.anvil.console.preview.PreviewFrameRenderer;
import dev.anvil.console.preview.TextDiff;
import dev.anvil.console.preview.parquet.ParquetPreview;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Adds the frames with previews and comparisons to pages, as long as there is memory for them. */
@Component
final class PreviewRenderer {
    /** The memory that a byte of a file can need until the page has been sent. */
    private static final int MEMORY_PER_TEXT_BYTE = 48;

    private final ConsoleMemoryLimits memory;
    private final PreviewFrameRenderer frames;

    PreviewRenderer(ConsoleMemoryLimits memory, PreviewFrameRenderer frames) {
        this.memory = memory;
        this.frames = frames;
    }

    /** Sets {@code preview} and {@code frame}, or {@code busy} if other previews need the memory. */
    void add(ObjectRangeReader reader, FileKind kind, long size, HttpServletRequest request, Model model)
            throws IOException {
        model.addAttribute("busy", false);
        if (size == 0 || (!kind.isText() && kind != FileKind.PARQUET)) {
            return;
        }
        if (!memory.previews().tryReserve(request, memoryFor(kind, size))) {
            model.addAttribute("busy", true);
            return;
        }
        @Nullable
        Preview preview = kind == FileKind.PARQUET
                ? parquet(size, reader)
                : Preview.of(kind, reader.key(), reader.read(0, Preview.MAX_BYTES), size > Preview.MAX_BYTES);
        if (preview != null) {
            model.addAttribute("preview", preview);
            model.addAttribute("frame", frames.of(preview, kind, request));
        }
    }

    private static long memoryFor(FileKind kind, long size) {
        return kind == FileKind.PARQUET
                ? ParquetPreview.MAX_MEMORY_BYTES
                : Math.min(size, Preview.MAX_BYTES) * MEMORY_PER_TEXT_BYTE;
    }

    private static @Nullable Preview parquet(long size, ObjectRangeReader reader) throws IOException {
        try {
            return ParquetPreview.read(size, reader);
        } catch (S3Exception e) {
            // The object was deleted or replaced by a smaller one while its parts were read.
            if (e.statusCode() == HttpStatus.REQUESTED_RANGE_NOT_SATISFIABLE.value()
                    || e.statusCode() == HttpStatus.NOT_FOUND.value()) {
                return null;
            }
            throw e;
        }
    }

    /** Reserves the memory for {@link #compare} before the versions are read. */
    boolean reserveComparison(long firstSize, long secondSize, HttpServletRequest request) {
        long read = Math.min(firstSize, Preview.MAX_BYTES) + Math.min(secondSize, Preview.MAX_BYTES);
        return memory.previews().tryReserve(request, read * MEMORY_PER_TEXT_BYTE);
    }

    /** Returns the changed lines, or nothing if there are too many. */
    @Nullable
    PreviewFrame compare(String before, String after, HttpServletRequest request) {
        Optional<List<TextDiff.Line>> changes = TextDiff.of(before, after);
        return changes.isEmpty() ? null : frames.of(changes.get(), request);
    }
}
