package dev.anvil.cli.object;

import dev.anvil.api.v1.ObjectInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;

/** A file or an object as it was when the command found it. */
sealed interface TransferItem {
    TransferLocation location();

    /** Returns 0 if the size is not known. */
    long size();

    /** A regular file. Programs can set {@code modified} back, but not {@code changed}, the time of its status. */
    record LocalFile(Path path, long size, FileTime modified, FileTime changed, long inode, int links)
            implements TransferItem {
        /** Follows symbolic links. */
        static TransferItem read(Path path) throws IOException {
            Map<String, Object> file =
                    Files.readAttributes(path, "unix:isRegularFile,isDirectory,size,lastModifiedTime,ctime,ino,nlink");
            if (!Boolean.TRUE.equals(file.get("isRegularFile"))) {
                boolean folder = Boolean.TRUE.equals(file.get("isDirectory"));
                return new Unusable(path, folder ? "links to folders are not followed" : "it is not a regular file");
            }
            return new LocalFile(
                    path,
                    (Long) Objects.requireNonNull(file.get("size")),
                    (FileTime) Objects.requireNonNull(file.get("lastModifiedTime")),
                    (FileTime) Objects.requireNonNull(file.get("ctime")),
                    (Long) Objects.requireNonNull(file.get("ino")),
                    (Integer) Objects.requireNonNull(file.get("nlink")));
        }

        /** The status also changes when another hard link to the file is removed, as by {@code mv -r}. */
        boolean isUnchanged() throws IOException {
            return read(path) instanceof LocalFile now
                    && now.size == size
                    && now.modified.equals(modified)
                    && now.inode == inode
                    && (now.changed.equals(changed) || now.links != links);
        }

        void requireUnchanged() throws IOException {
            if (!isUnchanged()) {
                throw new IOException("the file has changed during the transfer");
            }
        }

        @Override
        public TransferLocation location() {
            return new TransferLocation.Local(path, false);
        }
    }

    /** An object. The version id is empty for the current version. */
    record StoredObject(String bucket, ObjectInfo entry, String versionId) implements TransferItem {
        /** Consoles create an empty folder as an empty object whose key ends with a slash. */
        boolean isFolderMarker() {
            return entry.getKey().endsWith("/") && entry.getContentLength() == 0;
        }

        @Override
        public TransferLocation location() {
            return new TransferLocation.Remote(bucket, entry.getKey());
        }

        @Override
        public long size() {
            return entry.getContentLength();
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
