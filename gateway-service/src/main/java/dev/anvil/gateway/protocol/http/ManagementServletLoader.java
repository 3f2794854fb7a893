package dev.anvil.gateway.protocol.http;

import jakarta.servlet.ServletException;
import org.apache.catalina.Container;
import org.apache.catalina.Wrapper;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.stereotype.Component;

/**
 * Initializes the servlet of the management port at the start, for which Spring Boot has no setting. Otherwise the
 * first request would do it, and deadlock with a shutdown at the same time: each needs the locks of the servlet and of
 * the application context, in opposite order.
 */
@Component
final class ManagementServletLoader implements ApplicationListener<WebServerInitializedEvent> {
    @Override
    public void onApplicationEvent(WebServerInitializedEvent event) {
        if ("management".equals(event.getApplicationContext().getServerNamespace())
                && event.getWebServer() instanceof TomcatWebServer server) {
            for (Container context : server.getTomcat().getHost().findChildren()) {
                for (Container servlet : context.findChildren()) {
                    load((Wrapper) servlet);
                }
            }
        }
    }

    private static void load(Wrapper servlet) {
        try {
            servlet.load();
        } catch (ServletException e) {
            throw new IllegalStateException("the servlet " + servlet.getName() + " cannot be initialized", e);
        }
    }
}
