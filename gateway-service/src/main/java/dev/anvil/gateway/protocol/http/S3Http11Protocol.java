package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.runtime.http.EvictingHttp11Protocol;
import org.apache.coyote.ErrorState;
import org.apache.coyote.Processor;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;

/**
 * HTTP/1.1 with the output of {@link S3HttpOutputBuffer}. An unknown {@code Expect} is ignored, as in S3, instead of
 * refused with 417. Public because Tomcat creates it by name.
 */
public final class S3Http11Protocol extends EvictingHttp11Protocol {
    private static final int EXPECTATION_FAILED = 417;

    /** Tomcat keeps three times as much for each request. Longer documents without a length are sent in chunks. */
    private static final int SERVLET_BUFFER_BYTES = 2 << 10;

    public S3Http11Protocol() {
        super(new ClientEndpoint());
    }

    /** Must be called before the start. */
    void chargeTo(ClientMemory memory, int weight) {
        ((ClientEndpoint) getEndpoint()).chargeTo(memory, weight);
    }

    /** Must be called before the start. */
    void requireRelayHeaders() {
        ((ClientEndpoint) getEndpoint()).requireRelayHeaders();
    }

    @Override
    public int getDesiredBufferSize() {
        return SERVLET_BUFFER_BYTES;
    }

    @Override
    protected Processor createProcessor() {
        return new FairProcessor() {
            {
                S3HttpOutputBuffer.install(this, response);
            }

            @Override
            protected boolean hasPartialRecord(SocketWrapperBase<?> socket) {
                return socket.getSocket() instanceof ClientChannel channel && channel.holdsBuffers();
            }

            /** Ignores unknown expectations. Tomcat uses the status 417 for nothing else. */
            @Override
            protected void setErrorState(ErrorState state, @Nullable Throwable cause) {
                if (cause == null && response.getStatus() == EXPECTATION_FAILED && !response.isCommitted()) {
                    response.setStatus(200);
                } else {
                    super.setErrorState(state, cause);
                }
            }
        };
    }
}
