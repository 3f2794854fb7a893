/**
 * Failures between services: a {@link dev.anvil.runtime.failure.ServiceFailure} is sent as a gRPC status with a reason
 * in the trailers, and thrown again by the caller. No other part of an exception leaves a service.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Failures caused by a missing peer or a stopping service are 503, which clients retry, and never 500
 *       (GrpcStatusConverterTest, GrpcServerExceptionHandlerTest, ExceptionConverterTest,
 *       GrpcDatabaseExceptionHandlerTest, GrpcShardReadTest).
 *   <li>A response blames the client only for the content of its request. Any other exception is logged with its stack,
 *       and the response is 500 without its message (GrpcStatusConverterTest, MalformedRequestsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.runtime.failure;

import org.jspecify.annotations.NullMarked;
