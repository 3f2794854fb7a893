package dev.anvil.console.page;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.thymeleaf.spring6.view.ThymeleafView;

/**
 * A page, or a part of one. Its header tells {@code app.js} that htmx may insert the response, which could otherwise be
 * the content of an object with attributes that htmx executes.
 */
public final class HtmxPageView extends ThymeleafView {
    private static final String HEADER = "Anvil-Page";

    @Override
    public void render(@Nullable Map<String, ?> model, HttpServletRequest request, HttpServletResponse response)
            throws Exception {
        response.setHeader(HEADER, "true");
        super.render(model, request, response);
    }
}
