package dev.anvil.cli.object;

import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.ObjectServiceClient;
import dev.anvil.model.HumanReadableBytes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Downloads an object into a hidden partial file, which gets the name of the target when it is complete. The name of
 * the partial file depends on the entity tag, so a later download continues it only for the same content. A lock on
 * it keeps other commands from appending to it at the same time.
 */
final class FileDownload {
    private static final String PARTIAL_PREFIX = ".anvil-";
    private static final String PARTIAL_SUFFIX = ".part";
    private static final Pattern PARTIAL_NAME = Pattern.compile(Pattern.quote(PARTIAL_PREFIX)
            + "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}" + Pattern.quote(PARTIAL_SUFFIX));
    private static final int BUFFER_BYTES = 256 << 10;

    private final ObjectServiceClient objects;
    private final TransferItem.StoredObject source;
    private final Path file;
    private final Path folder;
    private final Path partial;

    FileDownload(ObjectServiceClient objects, TransferItem.StoredObject source, Path file) {
        this.objects = objects;
        this.source = source;
        this.file = file;
        this.folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
        // Objects that are downloaded at the same time need different partial files on every file system.
        String identity = file.getFileName() + "/" + source.entry().getEtag();
        this.partial = file.resolveSibling(
                PARTIAL_PREFIX + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)) + PARTIAL_SUFFIX);
    }

    /** Ignores the case, as some file systems do. */
    static boolean isPartial(String fileName) {
        return PARTIAL_NAME.matcher(fileName.toLowerCase(Locale.ROOT)).matches();
    }

    /** @param deletesSource whether the object is deleted afterwards. The file is then durable and replaces none */
    void run(ProgressBar progress, boolean deletesSource) throws IOException, InterruptedException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException(file + " exists and is not a regular file");
        }
        if (deletesSource) {
            requireFreeName();
        }
        LocalFolder.create(folder);
        Object opened;
        try {
            opened = preparePartial(partial);
        } catch (IOException e) {
            throw new IOException(cannotWrite(e), e);
        }
        try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            // The former owner of the lock may have renamed the file.
            if (!tryLock(channel) || !opened.equals(inode(partial))) {
                throw new IOException("another command is downloading " + file);
            }
            fetch(channel, progress);
            complete(channel, deletesSource);
        }
        // Not earlier, because this may open and close the file, which releases the locks of this process.
        Files.setLastModifiedTime(
                file, FileTime.from(MessageTimes.instant(source.entry().getLastModified())));
    }

    /**
     * Creates the partial file unless it can be continued, and returns its inode. Its name is predictable, so in a
     * shared folder another user may have created it.
     */
    static Object preparePartial(Path partial) throws IOException {
        try {
            return inode(Files.createFile(partial));
        } catch (FileAlreadyExistsException _) {
            Object found = inode(partial);
            if (Files.isRegularFile(partial, LinkOption.NOFOLLOW_LINKS) && isOwn(partial)) {
                return found;
            }
            Files.delete(partial);
            return inode(Files.createFile(partial));
        }
    }

    private static Object inode(Path path) throws IOException {
        return Files.getAttribute(path, "unix:ino", LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    private void complete(FileChannel channel, boolean deletesSource) throws IOException {
        if (!deletesSource) {
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            return;
        }
        channel.force(true);
        // On some file systems, keys that differ only in case have the same path.
        synchronized (FileDownload.class) {
            requireFreeName();
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        }
        // Any of the folders may be new.
        for (Path above = folder; above != null && Files.isWritable(above); above = above.getParent()) {
            force(above);
        }
    }

    private void requireFreeName() throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(file + " exists, and mv does not replace files");
        }
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    /** Compares with a new file, because some file systems give all files the same owner. */
    private static boolean isOwn(Path file) throws IOException {
        Path probe = Files.createFile(file.resolveSibling(PARTIAL_PREFIX + UUID.randomUUID() + PARTIAL_SUFFIX));
        try {
            return Files.getOwner(probe).equals(Files.getOwner(file, LinkOption.NOFOLLOW_LINKS));
        } finally {
            Files.delete(probe);
        }
    }

    private void fetch(FileChannel channel, ProgressBar progress) throws IOException, InterruptedException {
        if (channel.size() > source.size()) {
            channel.truncate(0);
        }
        long offset = channel.size();
        progress.resume(offset);
        if (offset == source.size() && offset > 0) {
            return;
        }
        ObjectInfo fetched;
        // Closing this stream would release the lock.
        OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel.position(offset)), BUFFER_BYTES);
        try {
            fetched = objects.get(
                    source.bucket(),
                    source.entry().getKey(),
                    source.versionId(),
                    source.entry().getEtag(),
                    offset,
                    out,
                    progress);
            out.flush();
        } catch (IOException e) {
            throw new IOException(cannotWrite(e), e);
        } finally {
            if (source.size() > 0 && partial.toFile().length() == 0) {
                Files.deleteIfExists(partial);
            }
        }
        if (!fetched.getEtag().equals(source.entry().getEtag())) {
            Files.deleteIfExists(partial);
            throw new IOException("the object was overwritten during the download: run the same command again");
        }
    }

    private String cannotWrite(IOException failure) {
        long written = partial.toFile().length();
        return "cannot write " + file + " (" + ErrorMessageFormatter.of(failure) + "): "
                + new HumanReadableBytes(source.size() - written) + " are missing, and "
                + new HumanReadableBytes(folder.toFile().getUsableSpace()) + " are free in " + folder
                + (written == 0 ? "" : ". The same command continues with " + partial + "; otherwise delete that file");
    }
}
