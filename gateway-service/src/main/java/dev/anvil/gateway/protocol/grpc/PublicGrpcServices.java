package dev.anvil.gateway.protocol.grpc;

import dev.anvil.admin.v1.BucketAdminGrpc;
import dev.anvil.admin.v1.IamAdminGrpc;
import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.gateway.security.admission.GrpcCallSizeLimits;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The gRPC services that clients can call. */
final class PublicGrpcServices {
    private static final String ADMIN = "anvil.admin.v1.";

    /** Services whose calls carry an access token. */
    static final List<String> PREFIXES = List.of("anvil.v1.", ADMIN);

    /** New nodes have an invitation instead of a token. */
    private static final String JOIN = "anvil.join.v1.";

    /** All other services require the cluster secret. */
    static final List<String> WITHOUT_CLUSTER_SECRET = Stream.concat(
                    PREFIXES.stream(), Stream.of(JOIN, "grpc.health.v1.", "grpc.reflection."))
            .toList();

    /** The limit for calls without a token: {@code GetAccessToken}, new nodes, health and reflection. */
    private static final long MAX_UNAUTHENTICATED_CALL_BYTES = 16 << 10;

    private static final long MAX_AUTHENTICATED_CALL_BYTES = 64 << 10;

    /** Sufficient for 10,000 parts with their entity tags. */
    private static final long MAX_COMPLETE_UPLOAD_BYTES = 1 << 20;

    private static final String GET_TOKEN = path(AuthServiceGrpc.getGetAccessTokenMethod());
    private static final String COMPLETE_UPLOAD = path(ObjectServiceGrpc.getCompleteUploadMethod());
    private static final String PUT_OBJECT = path(ObjectServiceGrpc.getPutObjectMethod());

    /** The limits of large calls that only super-admins may send. Others are refused before a message is read. */
    private static final Map<String, Long> MAX_ADMIN_CALL_BYTES = Map.of(
            path(IamAdminGrpc.getCallIamBatchMethod()), 4L << 20,
            path(BucketAdminGrpc.getConfigureBucketMethod()), 512L << 10);

    private PublicGrpcServices() {}

    private static String path(MethodDescriptor<?, ?> method) {
        return "/" + method.getFullMethodName();
    }

    static boolean isAdminCall(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName().startsWith(ADMIN);
    }

    static boolean isLargeAdminCall(MethodDescriptor<?, ?> method) {
        return isAdminCall(method) && MAX_ADMIN_CALL_BYTES.containsKey(path(method));
    }

    static long maxBytes(String path) {
        if (path.equals(PUT_OBJECT)) {
            return GrpcCallSizeLimits.UNLIMITED;
        }
        if (path.equals(COMPLETE_UPLOAD)) {
            return MAX_COMPLETE_UPLOAD_BYTES;
        }
        return path.startsWith("/anvil.") && !path.equals(GET_TOKEN) && !path.startsWith("/" + JOIN)
                ? MAX_ADMIN_CALL_BYTES.getOrDefault(path, MAX_AUTHENTICATED_CALL_BYTES)
                : MAX_UNAUTHENTICATED_CALL_BYTES;
    }
}
