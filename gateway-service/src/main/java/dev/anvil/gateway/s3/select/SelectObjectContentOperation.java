package dev.anvil.gateway.s3.select;

import static dev.anvil.gateway.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.gateway.admission.FairRequestMemoryLimiter;
import dev.anvil.gateway.auth.Caller;
import dev.anvil.gateway.content.ContentReader;
import dev.anvil.gateway.encryption.DataKey;
import dev.anvil.gateway.s3.S3Operation;
import dev.anvil.gateway.s3.S3OperationHandler;
import dev.anvil.gateway.s3.S3OperationProvider;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3RequestContext;
import dev.anvil.gateway.s3.S3Response;
import dev.anvil.gateway.s3.ServiceFailureToS3ErrorConverter;
import dev.anvil.gateway.s3.encryption.ObjectEncryptionKeyResolver;
import dev.anvil.gateway.s3.object.ObjectLookup;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.select.ScanRange;
import dev.anvil.select.SelectExecution;
import dev.anvil.select.SelectRequest;
import dev.anvil.select.sql.Query;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Serves SelectObjectContent.
 *
 * <p>Queries need much CPU and, depending on the object, as much memory as many other requests. The number of
 * concurrent queries is therefore limited, and each takes several places of the {@link FairRequestMemoryLimiter}.
 */
@Component
final class SelectObjectContentOperation implements S3OperationProvider {

    private final ObjectLookup lookup;
    private final ContentReader contents;
    private final ObjectEncryptionKeyResolver keys;
    private final FairRequestMemoryLimiter requests;

    SelectObjectContentOperation(
            ObjectLookup lookup,
            ContentReader contents,
            ObjectEncryptionKeyResolver keys,
            FairRequestMemoryLimiter requests) {
        this.requests = requests;
        this.lookup = lookup;
        this.contents = contents;
        this.keys = keys;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(onObject(S3Operation.SELECT_OBJECT_CONTENT, this::select));
    }

    /** Like AWS, refuses anonymous callers. */
    private S3Response select(S3Request.OfObject request) {
        S3RequestContext context = request.context();
        Caller.App caller = context.app();
        ObjectVersion version = lookup.find(request, ByteSelection.ALL);
        DataKey key = keys.toRead(context.headers(), version).orElse(null);
        SelectRequest select = SelectRequest.parse(context.body().readFully(SelectRequest.MAX_BYTES));
        S3Response response = ObjectEncryptionKeyResolver.addTo(
                S3Response.ok(),
                Optional.ofNullable(version.attributes().protection().encryption()),
                context.headers());
        return response.stream(S3Response.UNKNOWN_LENGTH, out -> {
            try (var _ = requests.enterQuery(caller.id(), caller.tenant().id())) {
                PlatformThreadQueryRunner.run(() -> {
                    // Not earlier, because a parsed query may need much more memory than its text.
                    Query query = Query.parse(select.expression(), context.received());
                    SelectExecution execution = new SelectExecution(select, query, out);
                    try (InputStream content = open(select, version, key)) {
                        execution.run(content);
                    } catch (ServiceFailure e) {
                        execution.fail(e, ServiceFailureToS3ErrorConverter.translate(e));
                    }
                });
            }
        });
    }

    private InputStream open(SelectRequest select, ObjectVersion version, @Nullable DataKey key) {
        Function<ByteRange, InputStream> content = range -> contents.open(version, key, range);
        ScanRange range = select.scanRange();
        return range == null
                ? content.apply(ByteRange.whole(version.size()))
                : range.open(content, version.size(), select.input());
    }
}
