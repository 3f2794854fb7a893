package dev.anvil.catalogue.redundancy;

/** A number of blobs, and the size of their content without parity. */
public record BlobCount(long blobs, long bytes) {
    public static final BlobCount ZERO = new BlobCount(0, 0);

    public BlobCount plus(BlobCount other) {
        return new BlobCount(blobs + other.blobs, bytes + other.bytes);
    }
}
