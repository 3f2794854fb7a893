package dev.anvil.standalone.peer;

import dev.anvil.metadata.v1.AuditLogGrpc;
import dev.anvil.metadata.v1.NoteChangeRequest;
import dev.anvil.metadata.v1.NoteChangeResponse;
import dev.anvil.runtime.credential.AuditActorContext;
import io.grpc.ManagedChannel;
import java.util.function.Supplier;

/**
 * Writes entries of the audit log.
 *
 * @param metadata opens a channel to the metadata service
 */
public record AuditLogClient(Supplier<ManagedChannel> metadata) {

    public void nodeJoined(String actor, String node) {
        ManagedChannel channel = metadata.get();
        try {
            NoteChangeResponse _ = AuditLogGrpc.newBlockingStub(channel)
                    .withInterceptors(AuditActorContext.clientInterceptor(actor))
                    .noteChange(NoteChangeRequest.newBuilder()
                            .setAction("node.join")
                            .setSubject(node)
                            .build());
        } finally {
            channel.shutdownNow();
        }
    }
}
