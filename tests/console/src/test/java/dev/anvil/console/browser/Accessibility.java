package dev.anvil.console.browser;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Checks pages with axe-core. {@link AxeBuilder} would compile the library again for each check, and transfer a
 * description of every element that has passed. Both cost more than the check.
 */
final class Accessibility {
    private static final String LIBRARY = library();

    /** The frames of the console do not execute scripts, so axe-core would wait in vain for their answer. */
    private static final String CHECK = """
            async rules => {
              const {violations} = await axe.run({iframes: false, resultTypes: ['violations'], ...(rules && {runOnly: rules})});
              return violations.map(rule => `${rule.id}: ${rule.nodes[0].html}`);
            }""";

    private Accessibility() {}

    private static String library() {
        try (InputStream file = Objects.requireNonNull(AxeBuilder.class.getResourceAsStream("/axe.min.js"))) {
            return "if (window === top) {\n" + new String(file.readAllBytes(), StandardCharsets.UTF_8) + "\n}";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds the library to all further documents of a page. The browser then compiles it only once. */
    static void preload(Page page) {
        page.addInitScript(LIBRARY);
    }

    /** Checks all rules in the light theme, and the contrast in the dark one. The themes differ only in colours. */
    static List<String> violations(Page page) {
        if (!Boolean.TRUE.equals(page.evaluate("'axe' in window"))) {
            page.evaluate(LIBRARY + "; null");
        }
        List<String> violations = new ArrayList<>();
        for (ColorScheme theme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(theme));
            Object found = page.evaluate(CHECK, theme == ColorScheme.DARK ? List.of("color-contrast") : null);
            ((List<?>) Objects.requireNonNull(found)).forEach(violation -> violations.add(theme + ": " + violation));
        }
        return violations;
    }
}
