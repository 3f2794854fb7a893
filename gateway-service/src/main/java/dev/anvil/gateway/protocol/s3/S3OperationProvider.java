package dev.anvil.gateway.protocol.s3;

import java.util.List;

/** A class that serves a family of operations, or a single one. */
@FunctionalInterface
public interface S3OperationProvider {
    List<S3OperationHandler> handlers();
}
