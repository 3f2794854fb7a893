package dev.anvil.gateway.background.replication;

import dev.anvil.runtime.background.BackgroundTask;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;

/** The body of a request. It is opened when it is sent, again for each attempt. */
final class ReopenableRequestBody implements ContentStreamProvider, AutoCloseable {
    /** Opens the content from its beginning. */
    interface Opener {
        InputStream open() throws IOException;
    }

    private final long length;
    private final Opener opener;
    private @Nullable InputStream current;

    ReopenableRequestBody(long length, Opener opener) {
        this.length = length;
        this.opener = opener;
    }

    RequestBody toRequestBody(String contentType) {
        return RequestBody.fromContentProvider(this, length, contentType);
    }

    @Override
    public InputStream newStream() {
        try {
            close();
            InputStream opened = opener.open();
            current = opened;
            return new FilterInputStream(opened) {
                @Override
                public int read(byte[] bytes, int offset, int count) throws IOException {
                    BackgroundTask.noteProgress();
                    return super.read(bytes, offset, count);
                }
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        if (current != null) {
            current.close();
        }
    }
}
