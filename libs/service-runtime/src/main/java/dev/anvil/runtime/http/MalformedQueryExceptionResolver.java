package dev.anvil.runtime.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.DefaultHandlerExceptionResolver;

/**
 * Answers 400 if the query of a request to the management port cannot be decoded. Tomcat would log a stack trace for
 * each such request, which needs no credentials. Spring Boot uses this resolver instead of its default one.
 */
public final class MalformedQueryExceptionResolver extends DefaultHandlerExceptionResolver {
    MalformedQueryExceptionResolver() {
        // Otherwise each request with a wrong method would be a warning.
        setWarnLogCategory("");
    }

    @Override
    protected @Nullable ModelAndView doResolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception failure) {
        if (!(failure instanceof InvalidParameterException)) {
            return super.doResolveException(request, response, handler, failure);
        }
        response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
        return new ModelAndView();
    }
}
