package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.gateway.security.admission.GrpcCallMemoryLimiter;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;

/**
 * The memory that clients of the shared port can use.
 *
 * @param connections open connections
 * @param calls open gRPC calls
 * @param incompleteCalls received data of gRPC requests that are not complete yet
 * @param unsentRequests received data of S3 requests that Tomcat has not accepted yet
 * @param unreadResponses responses that clients have not read yet
 */
record OnePortMemoryLimits(
        MemoryAccount connections,
        GrpcCallMemoryLimiter calls,
        MemoryAccount incompleteCalls,
        MemoryAccount unsentRequests,
        MemoryAccount unreadResponses) {
    static OnePortMemoryLimits open(MemoryBudget memory) {
        return new OnePortMemoryLimits(
                memory.openShare("grpc-connections", MemoryArea.HEAP, 4),
                new GrpcCallMemoryLimiter(
                        memory.openShare("grpc-calls", MemoryArea.HEAP, 2),
                        memory.openShare("grpc-calls-without-token", MemoryArea.HEAP, 1)),
                memory.openShare("incomplete-grpc-requests", MemoryArea.DIRECT, 6),
                memory.openShare("unsent-http2-requests", MemoryArea.DIRECT, 10),
                memory.openShare("unread-responses", MemoryArea.DIRECT, 12));
    }
}
