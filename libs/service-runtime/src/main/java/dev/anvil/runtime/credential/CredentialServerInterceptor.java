package dev.anvil.runtime.credential;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/** Rejects calls without valid proof of the cluster secret, except those to public services. */
public final class CredentialServerInterceptor implements ServerInterceptor {
    public static final Status REFUSAL = Status.UNAUTHENTICATED.withDescription(
            "this call is allowed only for services of the cluster: the proof of ANVIL_CLUSTER_SECRET is missing or"
                    + " invalid");

    private final ServiceCredential credential;
    private final ClientFacingGrpcServices publicServices;

    public CredentialServerInterceptor(ServiceCredential credential, ClientFacingGrpcServices publicServices) {
        this.credential = credential;
        this.publicServices = publicServices;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        if (publicServices.containsMethod(call.getMethodDescriptor().getFullMethodName())
                || credential.accepts(headers.get(CredentialClientInterceptor.HEADER))) {
            return next.startCall(call, headers);
        }
        call.close(REFUSAL, new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
