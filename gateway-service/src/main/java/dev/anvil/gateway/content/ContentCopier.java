package dev.anvil.gateway.content;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.body.BodyBufferPool;
import dev.anvil.gateway.body.BodyStream;
import dev.anvil.gateway.body.DigestingBodyStreamFactory;
import dev.anvil.gateway.encryption.DataKey;
import dev.anvil.gateway.encryption.NewObjectDataKey;
import dev.anvil.model.ByteRange;
import dev.anvil.model.Checksum;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Creates new content from a range of an object by reading and writing the data. */
@Component
public final class ContentCopier {
    private final ContentReader reader;
    private final ContentWriter writer;
    private final BodyBufferPool pool;

    public ContentCopier(ContentReader reader, ContentWriter writer, BodyBufferPool pool) {
        this.reader = reader;
        this.writer = writer;
        this.pool = pool;
    }

    /** See {@link ContentWriter#commit}. */
    public <T> T commit(Bucket bucket, UncommittedContent content, Supplier<T> commit) {
        return writer.commit(bucket, content, commit);
    }

    /**
     * @param sourceKey the key that decrypts the source, or null
     * @param targetKey the key that encrypts the copy, or null
     */
    public BodyWrittenToDrives copy(
            ObjectVersion version,
            @Nullable DataKey sourceKey,
            ByteRange range,
            Set<Checksum.Algorithm> checksums,
            @Nullable NewObjectDataKey targetKey)
            throws IOException {
        try (InputStream source = reader.open(version, sourceKey, range);
                BodyStream body = DigestingBodyStreamFactory.open(source, checksums, pool)) {
            return writer.write(body, targetKey);
        }
    }
}
