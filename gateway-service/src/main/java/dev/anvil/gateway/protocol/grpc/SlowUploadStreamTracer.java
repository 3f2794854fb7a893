package dev.anvil.gateway.protocol.grpc;

import dev.anvil.gateway.security.admission.SlowTransferDetector;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import org.jspecify.annotations.Nullable;

/** Reports the bytes of an upload as they arrive, because slow clients need a long time to send a complete chunk. */
final class SlowUploadStreamTracer extends ServerStreamTracer {
    static final Factory FACTORY = new Factory() {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            return new SlowUploadStreamTracer();
        }
    };

    private static final Context.Key<SlowUploadStreamTracer> KEY = Context.key("upload-progress");

    private volatile @Nullable SlowTransferDetector transfer;

    /** Reports the bytes of the current call to the meter. */
    static void reportTo(SlowTransferDetector transfer) {
        SlowUploadStreamTracer tracer = KEY.get();
        if (tracer != null) {
            tracer.transfer = transfer;
        }
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(KEY, this);
    }

    @Override
    public void inboundWireSize(long bytes) {
        SlowTransferDetector meter = transfer;
        if (meter != null) {
            meter.addBytes(bytes);
        }
    }
}
