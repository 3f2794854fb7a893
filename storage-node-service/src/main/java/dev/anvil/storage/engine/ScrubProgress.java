package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * The progress of the scrub, stored on the drive as one line of text. If it is lost or corrupt, the scrub starts from
 * the beginning.
 *
 * @param after the packed location of the last unit that the current scrub has verified; 0 between scrubs
 * @param lastSegment the number of the newest segment at the beginning of the current scrub
 * @param finished when the last complete scrub ended
 */
record ScrubProgress(long after, int lastSegment, Instant finished) {
    static final ScrubProgress NONE = new ScrubProgress(0, 0, Instant.EPOCH);

    private static final String PREFIX = "scrub-";
    private static final int MAX_SIZE = 256;

    static ScrubProgress readFrom(DriveDirectory directory) {
        try {
            for (String name : names(directory)) {
                try (DriveFile file = directory.open(name)) {
                    ByteBuffer buffer = ByteBuffer.allocate(MAX_SIZE);
                    file.read(0, buffer);
                    return parse(StandardCharsets.UTF_8.decode(buffer.flip()).toString());
                }
            }
        } catch (IOException | IllegalArgumentException | DateTimeException _) {
            return NONE;
        }
        return NONE;
    }

    void writeTo(DriveDirectory directory) throws IOException {
        List<String> older = names(directory);
        int version = older.isEmpty() ? 1 : Integer.parseInt(older.getFirst().substring(PREFIX.length())) + 1;
        try (DriveFile file = directory.create(PREFIX + String.format("%08d", version))) {
            file.write(0, StandardCharsets.UTF_8.encode(after + "/" + lastSegment + " " + finished + "\n"));
            file.sync();
        }
        for (String name : older) {
            directory.delete(name);
        }
        directory.syncDirectory();
    }

    private static ScrubProgress parse(String text) {
        String[] fields = text.strip().split(" ", 2);
        if (fields.length < 2 || !text.endsWith("\n")) {
            return NONE;
        }
        Instant finished = Instant.parse(fields[1]);
        String[] position = fields[0].split("/", 2);
        return position.length < 2
                ? NONE
                : new ScrubProgress(Long.parseLong(position[0]), Integer.parseInt(position[1]), finished);
    }

    private static List<String> names(DriveDirectory directory) throws IOException {
        return directory.list().stream()
                .filter(name -> name.matches(PREFIX + "\\d{8}"))
                .sorted(Comparator.reverseOrder())
                .toList();
    }
}
