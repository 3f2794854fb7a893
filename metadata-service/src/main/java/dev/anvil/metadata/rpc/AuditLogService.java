package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.admin.v1.ListAuditRequest;
import dev.anvil.admin.v1.ListAuditResponse;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditEntry;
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
            ListAuditResponse.Builder response = ListAuditResponse.newBuilder().setMore(page.more());
            page.items().forEach(entry -> response.addEntries(toProto(entry)));
            return response.build();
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

    private static dev.anvil.admin.v1.AuditEntry toProto(AuditEntry entry) {
        return dev.anvil.admin.v1.AuditEntry.newBuilder()
                .setAuditId(entry.id())
                .setAtMillis(entry.at().toEpochMilli())
                .setActor(entry.actor())
                .setAction(entry.action())
                .setSubject(entry.subject())
                .setDetail(entry.detail())
                .build();
    }
}
