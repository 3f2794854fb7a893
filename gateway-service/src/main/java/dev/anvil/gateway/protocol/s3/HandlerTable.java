package dev.anvil.gateway.protocol.s3;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Maps operations to handlers. Two handlers for the same operation prevent the start. */
@Component
public final class HandlerTable {
    private final Map<S3Operation, S3OperationHandler> handlers = new EnumMap<>(S3Operation.class);

    public HandlerTable(List<S3OperationProvider> sources) {
        for (S3OperationProvider source : sources) {
            for (S3OperationHandler handler : source.handlers()) {
                if (handlers.put(handler.operation(), handler) != null) {
                    throw new IllegalStateException(handler.operation() + " has two handlers, one of them in "
                            + source.getClass().getName());
                }
            }
        }
    }

    public Optional<S3OperationHandler> find(S3Operation operation) {
        return Optional.ofNullable(handlers.get(operation));
    }
}
