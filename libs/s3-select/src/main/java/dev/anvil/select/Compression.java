package dev.anvil.select;

import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/** The compression of an object. */
public enum Compression {
    NONE,
    GZIP,
    BZIP2;

    InputStream open(InputStream in) throws IOException {
        return switch (this) {
            case NONE -> in;
            // That of the JDK overflows the stack if the object consists of thousands of empty parts.
            case GZIP -> new GzipCompressorInputStream(in, true);
            case BZIP2 -> new BZip2CompressorInputStream(in, true);
        };
    }
}
