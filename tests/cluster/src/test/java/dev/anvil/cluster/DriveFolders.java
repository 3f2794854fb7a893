package dev.anvil.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The folders of a suite's drives. Tests can remove them and damage their files. */
record DriveFolders(Path root) {
    private static final String AWAY = "away-";

    Path folder(int drive) {
        return root.resolve("drive-" + drive);
    }

    void pull(int drive) {
        move(folder(drive), away(drive));
    }

    void putBack(int drive) {
        move(away(drive), folder(drive));
    }

    void putAllBack() {
        try (Stream<Path> folders = Files.list(root)) {
            folders.map(folder -> folder.getFileName().toString())
                    .filter(name -> name.startsWith(AWAY))
                    .toList()
                    .forEach(name -> putBack(Integer.parseInt(name.substring(AWAY.length()))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path away(int drive) {
        return root.resolve(AWAY + drive);
    }

    private static void move(Path from, Path to) {
        try {
            Files.move(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Flips one bit at this many places in the segments of the drive, in place, like a failing disk. */
    void flipBits(int drive, int places, SplittableRandom random) {
        for (int i = 0; i < places; i++) {
            damage(drive, random.nextInt(Integer.MAX_VALUE), (file, length) -> {
                long at = random.nextLong(length);
                ByteBuffer value = ByteBuffer.allocate(1);
                file.read(value, at);
                file.write(
                        value.put(0, (byte) (value.get(0) ^ 1 << random.nextInt(8)))
                                .flip(),
                        at);
            });
        }
    }

    /** Truncates a segment of the drive to half of its length. */
    void truncate(int drive, int segment) {
        damage(drive, segment, (file, length) -> file.truncate(length / 2));
    }

    /** Overwrites a segment of the drive with zeros, without changing its length. */
    void zero(int drive, int segment) {
        damage(drive, segment, (file, length) -> file.write(ByteBuffer.allocate((int) length), 0));
    }

    private interface Damage {
        void apply(FileChannel file, long length) throws IOException;
    }

    /** Takes the next segment if the running node has just created or deleted this one. */
    private void damage(int drive, int segment, Damage damage) {
        List<Path> segments = segments(drive);
        Collections.rotate(segments, -segment);
        for (Path path : segments) {
            try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                long length = file.size();
                if (length > 0) {
                    damage.apply(file, length);
                    return;
                }
            } catch (NoSuchFileException _) {
                // Compaction has deleted it.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new AssertionError("drive " + drive + " has no segment with content");
    }

    List<Path> segments(int drive) {
        try (Stream<Path> files = Files.list(folder(drive))) {
            return new ArrayList<>(
                    files.filter(file -> file.getFileName().toString().startsWith("segment-"))
                            .sorted()
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the disk space of all segments, without holes. */
    long bytes() {
        try (Stream<Path> files = Files.walk(root, 2)) {
            return files.filter(file -> file.getFileName().toString().startsWith("segment-"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
