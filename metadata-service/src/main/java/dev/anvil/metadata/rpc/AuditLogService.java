package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.admin.v1.AuditEntry;
import dev.anvil.admin.v1.ListAuditRequest;
import dev.anvil.admin.v1.ListAuditResponse;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.v1.AuditLogGrpc.AuditLogImplBase;
import dev.anvil.metadata.v1.NoteChangeRequest;
import dev.anvil.metadata.v1.NoteChangeResponse;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.stub.StreamObserver;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class AuditLogService extends AuditLogImplBase {
    private final AuditLog log;

    AuditLogService(AuditLog log) {
        this.log = log;
    }

    @Override
    public void listAudit(ListAuditRequest request, StreamObserver<ListAuditResponse> observer) {
        respond(observer, () -> {
            Page<AuditEntry> page =
                    log.list(request.getBefore(), ClampedPageSize.of(request.getLimit(), AuditLog.MAX_PAGE));
            return ListAuditResponse.newBuilder()
                    .addAllEntries(page.items())
                    .setMore(page.more())
                    .build();
        });
    }

    @Override
    public void noteChange(NoteChangeRequest request, StreamObserver<NoteChangeResponse> observer) {
        respond(observer, () -> {
            if (request.getAction().isBlank() || request.getSubject().isBlank()) {
                throw ServiceFailure.invalid("a change requires an action and a subject");
            }
            log.addEntry(
                    PostgresTextValidator.of("action", request.getAction()),
                    PostgresTextValidator.of("subject", request.getSubject()),
                    PostgresTextValidator.of("detail", request.getDetail()));
            return NoteChangeResponse.getDefaultInstance();
        });
    }
}
