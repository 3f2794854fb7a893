package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The files of a drive. A large one has a hundred thousand segments, whose names would fill the heap while all drives
 * open at once.
 *
 * @param segments the numbers of the segments, in no order
 * @param others the names of all other files
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record DriveListing(int[] segments, List<String> others) {
    static DriveListing of(DriveDirectory directory) throws IOException {
        IntStream.Builder segments = IntStream.builder();
        List<String> others = new ArrayList<>();
        directory.forEachName(name -> {
            int number = Segment.numberOf(name);
            if (number > 0) {
                segments.add(number);
            } else {
                others.add(name);
            }
        });
        return new DriveListing(segments.build().toArray(), others);
    }

    boolean hasSegments() {
        return segments.length > 0;
    }
}
