package dev.anvil.runtime.http;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.apache.catalina.Container;
import org.apache.catalina.Wrapper;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.http.server.PathContainer;
import org.springframework.web.servlet.DispatcherServlet;

/**
 * Answers 400 if a parameter in the path, as in {@code /health;a=%zz}, cannot be decoded. Tomcat does not check these,
 * and Spring MVC fails with a stack trace before any exception resolver is asked.
 */
public final class MalformedPathValve extends ValveBase {
    private MalformedPathValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        if (isMalformed(request.getRequestURI())) {
            response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
        } else {
            getNext().invoke(request, response);
        }
    }

    private static boolean isMalformed(String path) {
        try {
            if (path.indexOf(';') >= 0) {
                PathContainer _ = PathContainer.parsePath(path);
            }
            return false;
        } catch (IllegalArgumentException _) {
            return true;
        }
    }

    /** Adds the valve to the servlets of Spring MVC, including those of a separate management port. */
    public static final class Installer implements ApplicationListener<WebServerInitializedEvent> {
        @Override
        public void onApplicationEvent(WebServerInitializedEvent event) {
            if (event.getWebServer() instanceof TomcatWebServer server) {
                for (Container context : server.getTomcat().getHost().findChildren()) {
                    for (Container servlet : context.findChildren()) {
                        if (DispatcherServlet.class.getName().equals(((Wrapper) servlet).getServletClass())) {
                            servlet.getPipeline().addValve(new MalformedPathValve());
                        }
                    }
                }
            }
        }
    }
}
