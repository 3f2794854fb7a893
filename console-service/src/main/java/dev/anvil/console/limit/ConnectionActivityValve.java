package dev.anvil.console.limit;

import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;

/** Tells {@link EvictingHttp11Protocol} which connections have a request that is being processed. */
class ConnectionActivityValve extends ValveBase {
    private static final String CONNECTION_ATTRIBUTE = ClientConnectionActivity.class.getName();

    ConnectionActivityValve() {
        super(true);
    }

    /**
     * Keeps the connection until the end of this request, even if its client reads slowly. The caller must limit the
     * number of such requests.
     */
    static void markAdmitted(ServletRequest request) {
        if (request.getAttribute(CONNECTION_ATTRIBUTE) instanceof ClientConnectionActivity connection) {
            connection.setState(ClientConnectionActivity.State.ADMITTED);
        }
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        ClientConnectionActivity connection = EvictingHttp11Protocol.connection(request.getCoyoteRequest());
        EvictingHttp11Protocol.limitPipelining(request.getCoyoteRequest());
        connection.setState(ClientConnectionActivity.State.PROCESSING);
        connection.markFinished();
        request.setAttribute(CONNECTION_ATTRIBUTE, connection);
        try {
            getNext().invoke(request, response);
        } finally {
            // Tomcat discards the remaining input of this request before it reads the next head.
            connection.setState(ClientConnectionActivity.State.READING_HEAD);
            if (!request.isFinished()) {
                connection.markUnfinished();
            }
        }
    }
}
