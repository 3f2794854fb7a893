package dev.anvil.runtime.credential;

import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.MetadataUtils;

/**
 * The user on whose behalf a service calls another one, for the audit log. The name is trusted, because only holders of
 * the cluster secret can call.
 */
public final class AuditActorContext {
    private static final Metadata.Key<String> HEADER = Metadata.Key.of("anvil-actor", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<String> KEY = Context.key("anvil-actor");
    /** The actor of the changes that no user has asked for. */
    public static final String DEFAULT_ACTOR = "a service";
    /** Sufficient for a session of a role with the provider and subject that started it. */
    private static final int MAX_CHARACTERS = 1_024;

    private AuditActorContext() {}

    /** Returns the actor of the current call. */
    public static String current() {
        String actor = KEY.get();
        return actor == null ? DEFAULT_ACTOR : actor;
    }

    /** Returns whether the current call has an actor, which is not the case for background tasks. */
    public static boolean isNamed() {
        return KEY.get() != null;
    }

    /** Returns an interceptor that adds the actor to every call. */
    public static ClientInterceptor clientInterceptor(String actor) {
        String ascii = actor.replaceAll("[^\\x20-\\x7e]", "?");
        Metadata headers = new Metadata();
        headers.put(HEADER, ascii.length() <= MAX_CHARACTERS ? ascii : ascii.substring(0, MAX_CHARACTERS));
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Returns an interceptor that reads the actor of every call. */
    public static ServerInterceptor serverInterceptor() {
        return new ServerInterceptor() {
            @Override
            public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
                    ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
                String actor = headers.get(HEADER);
                return actor == null
                        ? next.startCall(call, headers)
                        : Contexts.interceptCall(Context.current().withValue(KEY, actor), call, headers, next);
            }
        };
    }
}
