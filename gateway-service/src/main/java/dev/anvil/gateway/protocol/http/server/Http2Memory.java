package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.security.admission.GrpcCallMemoryLimiter;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;

/**
 * The memory that clients with HTTP/2 can use.
 *
 * @param connections open connections
 * @param calls open gRPC calls
 * @param incompleteCalls received data of gRPC requests that are not complete yet
 * @param unreadResponses responses that clients have not read yet
 */
record Http2Memory(
        MemoryAccount connections,
        GrpcCallMemoryLimiter calls,
        MemoryAccount incompleteCalls,
        MemoryAccount unreadResponses) {
    static Http2Memory open(MemoryBudget memory) {
        return new Http2Memory(
                memory.openShare("grpc-connections", MemoryArea.HEAP, 4),
                new GrpcCallMemoryLimiter(
                        memory.openShare("grpc-calls", MemoryArea.HEAP, 2),
                        memory.openShare("grpc-calls-without-token", MemoryArea.HEAP, 1)),
                memory.openShare("incomplete-grpc-requests", MemoryArea.DIRECT, 6),
                memory.openShare("unread-responses", MemoryArea.DIRECT, 22));
    }
}
