package dev.anvil.gateway.protocol.s3.object;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.gateway.operation.object.NewContent;
import dev.anvil.gateway.operation.object.NewObject;
import dev.anvil.gateway.operation.object.ObjectPut;
import dev.anvil.gateway.protocol.s3.CriticalHeaders;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.archive.ArchiveExtraction;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.ExpirationHeader;
import dev.anvil.gateway.protocol.s3.header.UploadHeaderValidator;
import java.io.IOException;
import java.util.List;
import org.springframework.stereotype.Component;

/** Translates PutObject to {@link ObjectPut}. */
@Component
final class PutObjectOperation implements S3OperationProvider {
    private final ObjectRequestParser parser;
    private final ObjectPut puts;
    private final ArchiveExtraction archives;

    PutObjectOperation(ObjectRequestParser parser, ObjectPut puts, ArchiveExtraction archives) {
        this.parser = parser;
        this.puts = puts;
        this.archives = archives;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(onObject(S3Operation.PUT_OBJECT, this::put));
    }

    private S3Response put(S3Request.OfObject request) throws IOException {
        S3RequestContext context = request.context();
        UploadHeaderValidator.requireLength(context.headers(), context.body());
        if (ArchiveExtraction.isRequested(context.headers())) {
            return archives.extract(request);
        }
        NewObject object = parser.newObject(request);
        NewContent content = NewContent.of(context.body());
        CriticalHeaders.requireRead(context);
        ObjectPut.Stored stored = puts.put(parser.requester(request), object, content);
        CommittedVersion version = stored.version();
        S3Response response = ExpirationHeader.addTo(
                ObjectResponseHeaders.written(version),
                request.bucket(),
                request.key(),
                version.size(),
                version.modified(),
                object.attributes().tags());
        return ChecksumCodec.addTo(
                EncryptionHeaders.addTo(response, stored.encryption(), context.headers()), version.checksums());
    }
}
