package dev.anvil.cli.object;

/** The division of a file into parts of equal size, except for the last one. */
record UploadPartSizes(long size, long partBytes) {
    static final long MIN_PART_BYTES = 5L << 20;
    private static final int MAX_PARTS = 10_000;

    UploadPartSizes {
        if (size < 1 || partBytes < MIN_PART_BYTES) {
            throw new IllegalArgumentException("the minimum size of a part is " + MIN_PART_BYTES + " bytes");
        }
        // Increases the size of the parts if there would be too many.
        while ((size + partBytes - 1) / partBytes > MAX_PARTS) {
            partBytes *= 2;
        }
    }

    int parts() {
        return (int) ((size + partBytes - 1) / partBytes);
    }

    long offset(int number) {
        return (number - 1) * partBytes;
    }

    long length(int number) {
        return Math.min(partBytes, size - offset(number));
    }
}
