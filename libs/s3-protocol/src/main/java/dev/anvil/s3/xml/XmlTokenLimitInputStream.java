package dev.anvil.s3.xml;

import dev.anvil.s3.http.CpuTimeSlicer;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Limits the input of a single XML token. The parser keeps a whole token in memory, including comments and attributes,
 * so a long one could fill the heap before the reader sees it.
 */
final class XmlTokenLimitInputStream extends FilterInputStream {
    /** The text of an element is split into several tokens, so no legitimate token comes close. */
    private static final int MAX_BYTES = 64 * 1024;

    private final CpuTimeSlicer slice = new CpuTimeSlicer();
    private int bytes;

    XmlTokenLimitInputStream(InputStream document) {
        super(document);
    }

    /** Called when the parser starts to read the next token. */
    void nextToken() {
        bytes = 0;
        slice.pauseIfOver();
    }

    @Override
    public int read() throws IOException {
        byte[] buffer = new byte[1];
        return read(buffer, 0, 1) < 0 ? -1 : buffer[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        long before = System.nanoTime();
        int read = super.read(buffer, offset, length);
        slice.exclude(System.nanoTime() - before);
        bytes += Math.max(read, 0);
        if (bytes > MAX_BYTES) {
            throw XmlReader.malformed();
        }
        return read;
    }
}
