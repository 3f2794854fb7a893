package dev.anvil.gateway.protocol.s3.select;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.gateway.operation.object.ObjectGet;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.ServiceFailureConverter;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.object.ObjectLookup;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.Demand;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.select.ScanRange;
import dev.anvil.select.SelectExecution;
import dev.anvil.select.SelectRequest;
import dev.anvil.select.sql.Query;
import java.io.InputStream;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Serves SelectObjectContent.
 *
 * <p>Queries need much CPU and, depending on the object, as much memory as many other requests. The number of
 * concurrent queries is therefore limited, and each takes several permits of the {@link Admission}.
 */
@Component
final class SelectObjectContentOperation implements S3OperationProvider {

    private final ObjectLookup lookup;
    private final Admission admission;

    SelectObjectContentOperation(ObjectLookup lookup, Admission admission) {

        this.admission = admission;
        this.lookup = lookup;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(onObject(S3Operation.SELECT_OBJECT_CONTENT, this::select));
    }

    /** Like AWS, refuses anonymous callers. */
    private S3Response select(S3Request.OfObject request) {
        S3RequestContext context = request.context();
        Caller.User caller = context.user();
        ObjectVersion version = lookup.findToRead(request, ByteSelection.ALL);
        ObjectGet.Content content = lookup.content(request, version);
        SelectRequest select = SelectRequest.parse(context.body().readFully(SelectRequest.MAX_BYTES));
        S3Response response = EncryptionHeaders.addTo(
                S3Response.ok(), version.attributes().protection().encryption(), context.headers());
        return response.stream(S3Response.UNKNOWN_LENGTH, out -> {
            SlowTransferDetector transfer = admission.transfer(SlowTransferDetector.Connection.NONE);
            try (var _ = admission.enter(
                    ClientIdentity.of(caller.id()), Demand.query(caller.tenant().id()), transfer)) {
                QueryRunner.run(() -> {
                    // Not earlier, because a parsed query may need much more memory than its text.
                    Query query = Query.parse(select.expression(), context.received());
                    SelectExecution execution = new SelectExecution(select, query, out);
                    try (InputStream bytes = open(select, version, content)) {
                        execution.run(bytes);
                    } catch (ServiceFailure e) {
                        execution.fail(e, ServiceFailureConverter.translate(e));
                    }
                });
            }
        });
    }

    private InputStream open(SelectRequest select, ObjectVersion version, ObjectGet.Content content) {
        ScanRange range = select.scanRange();
        return range == null
                ? content.open(ByteRange.whole(version.size()))
                : range.open(content::open, version.size(), select.input());
    }
}
