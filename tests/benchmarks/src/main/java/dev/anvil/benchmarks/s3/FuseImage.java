package dev.anvil.benchmarks.s3;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * A single file in memory whose accesses take as long as a {@link DiskModel} says. It needs only six messages of the
 * <a href="https://man7.org/linux/man-pages/man4/fuse.4.html">FUSE protocol</a>, and therefore no library.
 */
final class FuseImage {
    /** Only the parts that have been written take memory. */
    private static final long BYTES = 256L << 30;

    private static final int MAX_TRANSFER_BYTES = 1 << 20;
    private static final int PAGE_BYTES = 4 << 10;

    private static final int FORGET = 2;
    private static final int GETATTR = 3;
    private static final int OPEN = 14;
    private static final int READ = 15;
    private static final int WRITE = 16;
    private static final int FSYNC = 20;
    private static final int INIT = 26;
    private static final int INTERRUPT = 36;

    // The positions of the fields of a request.
    private static final int OPCODE = 4;
    private static final int UNIQUE = 8;
    private static final int OFFSET = 48;
    private static final int SIZE = 56;
    private static final int DATA = 80;

    private static final int ENOSYS = 38;
    private static final int FUSE_MAX_PAGES = 1 << 22;
    private static final int FOPEN_DIRECT_IO = 1;
    private static final int REGULAR_FILE = 0x8180;
    private static final int PROT_READ_WRITE = 3;
    private static final int MAP_PRIVATE_ANONYMOUS_NORESERVE = 0x4022;

    private final DiskModel model;
    private final long connection;
    private final MemorySegment content;
    private final MemorySegment request = Arena.ofAuto().allocate(MAX_TRANSFER_BYTES + PAGE_BYTES, Long.BYTES);

    @SuppressWarnings("restricted")
    private FuseImage(DiskModel model) throws IOException {
        this.model = model;
        this.connection = SystemCall.open.call("/dev/fuse", SystemCall.READ_WRITE);
        long address = SystemCall.mmap.call(0, BYTES, PROT_READ_WRITE, MAP_PRIVATE_ANONYMOUS_NORESERVE, -1, 0);
        this.content = MemorySegment.ofAddress(address).reinterpret(BYTES);
    }

    /** Covers the file with an empty image, which exists until it is unmounted and no longer open. */
    static void mount(Path file, DiskModel model) throws IOException {
        FuseImage image = new FuseImage(model);
        String options = "rootmode=100000,user_id=0,group_id=0,allow_other,fd=" + image.connection;
        SystemCall.mount.call("anvil-bench", file, "fuse", 0, options);
        Thread.ofPlatform().daemon().name("disk-model").start(image::serve);
    }

    private void serve() {
        try (Closeable _ = () -> SystemCall.munmap.call(content, BYTES);
                Closeable _ = () -> SystemCall.close.call(connection)) {
            // A real disk does not wait for a processor.
            SystemCall.nice.call(-20);
            while (receive()) {
                try (Arena arena = Arena.ofConfined()) {
                    handle(arena);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean receive() {
        try {
            return SystemCall.read.call(connection, request, request.byteSize()) > 0;
        } catch (IOException _) {
            // The image has been unmounted.
            return false;
        }
    }

    private void handle(Arena arena) throws IOException {
        long offset = request.get(JAVA_LONG, OFFSET);
        int size = request.get(JAVA_INT, SIZE);
        switch (request.get(JAVA_INT, OPCODE)) {
            case INIT -> {
                // fuse_init_out of version 7.28
                int[] limits = {7, 28, 0, FUSE_MAX_PAGES, 0, MAX_TRANSFER_BYTES, 0, MAX_TRANSFER_BYTES / PAGE_BYTES};
                reply(arena, 0, arena.allocateFrom(JAVA_INT, limits));
            }
            case GETATTR -> {
                // fuse_attr_out, with the size, the mode and the number of links
                MemorySegment attributes = arena.allocate(104, Long.BYTES);
                attributes.set(JAVA_LONG, 24, BYTES);
                attributes.set(JAVA_INT, 76, REGULAR_FILE);
                attributes.set(JAVA_INT, 80, 1);
                reply(arena, 0, attributes);
            }
            case OPEN -> reply(arena, 0, arena.allocateFrom(JAVA_INT, 0, 0, FOPEN_DIRECT_IO, 0));
            case READ -> {
                await(model.read(offset, size));
                reply(arena, 0, content.asSlice(offset, size));
            }
            case WRITE -> {
                long end = model.write(offset, size);
                MemorySegment.copy(request, DATA, content, offset, size);
                await(end);
                reply(arena, 0, arena.allocateFrom(JAVA_INT, size, 0));
            }
            case FSYNC -> {
                await(model.flush());
                reply(arena, 0, MemorySegment.NULL);
            }
            case FORGET, INTERRUPT -> {}
            default -> reply(arena, -ENOSYS, MemorySegment.NULL);
        }
    }

    private static void await(long end) {
        while (end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    private void reply(Arena arena, int error, MemorySegment body) throws IOException {
        MemorySegment header = arena.allocateFrom(JAVA_LONG, 0, request.get(JAVA_LONG, UNIQUE));
        header.setAtIndex(JAVA_INT, 0, (int) (header.byteSize() + body.byteSize()));
        header.setAtIndex(JAVA_INT, 1, error);
        long[] parts = {header.address(), header.byteSize(), body.address(), body.byteSize()};
        SystemCall.writev.call(connection, arena.allocateFrom(JAVA_LONG, parts), 2);
    }
}
