package dev.anvil.cli.object;

import dev.anvil.client.ObjectEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/** A file or an object as it was when the command found it. */
sealed interface TransferItem {
    TransferLocation location();

    /** Returns 0 if the size is not known. */
    long size();

    record LocalFile(Path path, long size, FileTime modified) implements TransferItem {
        /** Follows symbolic links. */
        static TransferItem read(Path path) throws IOException {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return file.isRegularFile()
                    ? new LocalFile(path, file.size(), file.lastModifiedTime())
                    : new Unusable(
                            path,
                            file.isDirectory() ? "links to folders are not followed" : "it is not a regular file");
        }

        void requireUnchanged() throws IOException {
            if (!equals(read(path))) {
                throw new IOException("the file has changed during the transfer");
            }
        }

        @Override
        public TransferLocation location() {
            return new TransferLocation.Local(path, false);
        }
    }

    /** An object. The version id is empty for the current version. */
    record StoredObject(String bucket, ObjectEntry entry, String versionId) implements TransferItem {
        /** Consoles create an empty folder as an empty object whose key ends with a slash. */
        boolean isFolderMarker() {
            return entry.key().endsWith("/") && entry.size() == 0;
        }

        @Override
        public TransferLocation location() {
            return new TransferLocation.Remote(bucket, entry.key());
        }

        @Override
        public long size() {
            return entry.size();
        }
    }

    record StandardInput() implements TransferItem {
        @Override
        public TransferLocation location() {
            return new TransferLocation.Pipe();
        }

        @Override
        public long size() {
            return 0;
        }
    }

    /** An entry of a local folder that cannot be copied. It is never deleted either. */
    record Unusable(Path path, String reason) implements TransferItem {
        @Override
        public TransferLocation location() {
            return new TransferLocation.Local(path, false);
        }

        @Override
        public long size() {
            return 0;
        }
    }
}
