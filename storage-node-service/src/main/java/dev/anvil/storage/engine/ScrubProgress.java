package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;

/**
 * The progress of the scrub, stored on the drive as one line of text. If it is lost or corrupt, the scrub starts from
 * the beginning.
 *
 * @param after the packed location of the last unit that the current scrub has verified; 0 between scrubs
 * @param lastSegment the number of the newest segment at the beginning of the current scrub
 * @param finished when the last complete scrub ended
 * @param restsUntil the end of the pause after a complete portion, which a restart must not shorten
 */
record ScrubProgress(long after, int lastSegment, Instant finished, Instant restsUntil) {
    static final ScrubProgress NONE = new ScrubProgress(0, 0, Instant.EPOCH, Instant.EPOCH);

    /** The name is fixed, because listing the folder of a large drive every minute would be expensive. */
    private static final String NAME = "scrub-progress";

    /** The line is padded to this size, so that one write within a sector replaces all of it. */
    private static final int SIZE = 128;

    ScrubProgress(long after, int lastSegment, Instant finished) {
        this(after, lastSegment, finished, Instant.EPOCH);
    }

    ScrubProgress restingUntil(Instant time) {
        return new ScrubProgress(after, lastSegment, finished, time);
    }

    static ScrubProgress readFrom(DriveDirectory directory) {
        try (DriveFile file = directory.openReadOnly(NAME)) {
            ByteBuffer buffer = ByteBuffer.allocate(SIZE);
            file.read(0, buffer);
            return parse(StandardCharsets.UTF_8.decode(buffer.flip()).toString());
        } catch (IOException | IllegalArgumentException | DateTimeException _) {
            return NONE;
        }
    }

    void writeTo(DriveDirectory directory) throws IOException {
        try (DriveFile file = directory.open(NAME)) {
            writeTo(file);
        } catch (IOException _) {
            // The file is missing, or its sector is bad.
            directory.delete(NAME);
            try (DriveFile file = directory.create(NAME)) {
                writeTo(file);
            }
            directory.syncDirectory();
        }
    }

    private void writeTo(DriveFile file) throws IOException {
        String line = after + "/" + lastSegment + " " + finished + " " + restsUntil;
        file.write(0, StandardCharsets.UTF_8.encode(line + " ".repeat(SIZE - 1 - line.length()) + "\n"));
        file.sync();
    }

    private static ScrubProgress parse(String text) {
        String[] fields = text.strip().split(" ", 3);
        if (fields.length < 2 || !text.endsWith("\n")) {
            return NONE;
        }
        Instant finished = Instant.parse(fields[1]);
        Instant restsUntil = fields.length > 2 ? Instant.parse(fields[2]) : Instant.EPOCH;
        String[] position = fields[0].split("/", 2);
        return position.length < 2
                ? NONE
                : new ScrubProgress(Long.parseLong(position[0]), Integer.parseInt(position[1]), finished, restsUntil);
    }
}
