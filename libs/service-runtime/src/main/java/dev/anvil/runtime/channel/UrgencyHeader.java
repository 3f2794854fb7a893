package dev.anvil.runtime.channel;

import dev.anvil.model.Urgency;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.MetadataUtils;

/** Carries the {@link Urgency} of a call to a storage node. A call without the header is made for a client. */
public final class UrgencyHeader implements ServerInterceptor {
    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("anvil-urgency", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<Urgency> CURRENT = Context.keyWithDefault("urgency", Urgency.CLIENT);

    public static Channel attach(Urgency urgency, Channel channel) {
        if (urgency == Urgency.CLIENT) {
            return channel;
        }
        Metadata headers = new Metadata();
        headers.put(HEADER, urgency.name());
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Returns the urgency of the call that this thread serves. */
    public static Urgency current() {
        return CURRENT.get();
    }

    /** An urgency of a later release counts as the lowest. */
    public static Urgency parse(String name) {
        for (Urgency known : Urgency.values()) {
            if (known.name().equals(name)) {
                return known;
            }
        }
        return Urgency.BACKGROUND;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        String name = headers.get(HEADER);
        if (name == null) {
            return next.startCall(call, headers);
        }
        return Contexts.interceptCall(Context.current().withValue(CURRENT, parse(name)), call, headers, next);
    }
}
