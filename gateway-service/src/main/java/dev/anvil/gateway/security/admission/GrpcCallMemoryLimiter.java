package dev.anvil.gateway.security.admission;

import dev.anvil.runtime.memory.MemoryAccount;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of the open gRPC calls of all connections together. Every call starts in the small account of calls
 * without a token, and moves to the other one when its token has been verified. At the limit, a new call without a
 * token displaces the oldest one, so clients that keep calls open cannot block others. A displaced call needs its
 * memory until its connection has processed the reset, so new calls are refused while many are being closed.
 */
public final class GrpcCallMemoryLimiter {
    /** The objects of Netty and gRPC for a call without headers and messages need about 2 KiB. */
    private static final int CALL_BYTES = 4 << 10;

    /** Headers are kept as bytes and as text. */
    private static final int HEADER_COPIES = 2;

    /** The part of the account that displaced calls may need in addition until they are closed. */
    private static final int CLOSING_DIVISOR = 4;

    private static final Context.Key<Call> KEY = Context.key("open-call");
    /** Set while gRPC receives the headers of a call, when it creates the tracer of the call on the same thread. */
    private static final ScopedValue<Call> RECEIVED = ScopedValue.newInstance();

    /** Makes the call available to interceptors. */
    public static final ServerStreamTracer.Factory TRACERS = new ServerStreamTracer.Factory() {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            Call call = RECEIVED.isBound() ? RECEIVED.get() : null;
            return new ServerStreamTracer() {
                @Override
                public Context filterContext(Context context) {
                    return call == null ? context : context.withValue(KEY, call);
                }
            };
        }
    };

    private final MemoryAccount withToken;
    private final MemoryAccount withoutToken;
    private final AtomicLong lastNumber = new AtomicLong();
    /** The calls without a verified token, oldest first. */
    private final NavigableMap<Long, Call> unverified = new ConcurrentSkipListMap<>();
    /** The memory of displaced calls that are not closed yet. */
    private final AtomicLong closingBytes = new AtomicLong();

    public GrpcCallMemoryLimiter(MemoryAccount withToken, MemoryAccount withoutToken) {
        this.withToken = withToken;
        this.withoutToken = withoutToken;
        withoutToken.countOutside(closingBytes::get);
    }

    /** An open call, which {@link #close} releases. */
    public final class Call implements AutoCloseable {
        private final long number;
        private final long bytes;
        private final Runnable reset;
        /** The account with the memory of this call; null after its end. */
        private @Nullable MemoryAccount account = withoutToken;

        private boolean closing;

        private Call(long number, long bytes, Runnable reset) {
            this.number = number;
            this.bytes = bytes;
            this.reset = reset;
        }

        /** Passes the headers to gRPC. */
        public <X extends Throwable> void receive(ScopedValue.CallableOp<?, X> headers) throws X {
            ScopedValue.where(RECEIVED, this).call(headers);
        }

        @Override
        public synchronized void close() {
            if (closing) {
                closing = false;
                closingBytes.addAndGet(-bytes);
            }
            if (account != null) {
                unverified.remove(number);
                account.release(bytes);
                account = null;
            }
        }

        private synchronized boolean moveToVerified() {
            if (account != withoutToken || !withToken.tryReserve(bytes)) {
                return false;
            }
            unverified.remove(number);
            withoutToken.release(bytes);
            account = withToken;
            return true;
        }

        /** Has no effect if the token was verified in the meantime. */
        private synchronized void displace() {
            if (account == withoutToken) {
                close();
                closing = true;
                closingBytes.addAndGet(bytes);
                reset.run();
            }
        }
    }

    /**
     * Returns the new call, or empty if there is no memory for it.
     *
     * @param reset ends the call; executed by any thread
     */
    public Optional<Call> open(long headerBytes, Runnable reset) {
        long bytes = CALL_BYTES + HEADER_COPIES * headerBytes;
        while (!withoutToken.tryReserve(bytes)) {
            if (closingBytes.get() > withoutToken.maxBytes() / CLOSING_DIVISOR) {
                return Optional.empty();
            }
            Map.Entry<Long, Call> oldest = unverified.pollFirstEntry();
            if (oldest == null) {
                return Optional.empty();
            }
            oldest.getValue().displace();
        }
        Call call = new Call(lastNumber.incrementAndGet(), bytes, reset);
        unverified.put(call.number, call);
        return Optional.of(call);
    }

    /**
     * Called when the token of the current call has been verified. Returns false if too many calls with a token are
     * open.
     */
    public static boolean tokenVerified() {
        Call call = KEY.get();
        // Calls of the same process do not pass through the port.
        return call == null || call.moveToVerified();
    }

    /** Moves the current call to another account, in which the function reserves its bytes. */
    public static <T> T moveTo(LongFunction<T> reserve) {
        Call call = KEY.get();
        T reservation = reserve.apply(call == null ? CALL_BYTES : call.bytes);
        if (call != null) {
            call.close();
        }
        return reservation;
    }
}
