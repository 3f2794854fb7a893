package dev.anvil.console.preview;

import dev.anvil.console.preview.Preview.Table;
import jakarta.servlet.http.HttpServletRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

/** Creates frames for previews and comparisons. */
@Component
public final class PreviewFrameRenderer {
    private static final int MAX_CHARACTERS = 1 << 20;

    // The sizes of app.css.
    private static final int TEXT_LINE = 18;
    private static final int TEXT_PADDING = 48;
    private static final int DIFF_LINE = 20;
    private static final int TABLE_ROW = 33;
    private static final int TABLE_TITLE = 49;
    private static final int PROSE_LINE = 24;
    private static final int PROSE_HEADING = 40;
    private static final int PROSE_TABLE_ROW = 38;
    private static final int PROSE_SPACE = 16;
    private static final int PROSE_PADDING = 56;
    private static final int PROSE_CHARACTERS = 90;
    private static final int PHONE_CHARACTERS = 40;
    private static final int SCROLL_BAR = 16;

    private final ITemplateEngine templates;

    PreviewFrameRenderer(ITemplateEngine templates) {
        this.templates = templates;
    }

    /** Returns nothing if the document would be too long. */
    public @Nullable PreviewFrame of(Preview preview, FileKind kind, HttpServletRequest request) {
        Map<String, Object> variables = Map.of("preview", preview);
        if (kind == FileKind.MARKDOWN) {
            int height = proseHeight(preview.text(), PROSE_CHARACTERS);
            return render(variables, height, proseHeight(preview.text(), PHONE_CHARACTERS), request);
        }
        int height = SCROLL_BAR;
        for (Table table : preview.tables()) {
            height += table.rows().size() * TABLE_ROW + (table.title().isEmpty() ? 0 : TABLE_TITLE);
        }
        if (preview.tables().isEmpty()) {
            height = lines(preview.text()) * TEXT_LINE + TEXT_PADDING;
        }
        return render(variables, height, height, request);
    }

    /** Returns nothing if the document would be too long. */
    public @Nullable PreviewFrame of(List<TextDiff.Line> changes, HttpServletRequest request) {
        int height = changes.size() * DIFF_LINE + SCROLL_BAR;
        return render(Map.of("changes", changes), height, height, request);
    }

    private @Nullable PreviewFrame render(
            Map<String, Object> content, int height, int phoneHeight, HttpServletRequest request) {
        Map<String, Object> variables = new HashMap<>(content);
        for (String attribute : List.of("assets", "theme")) {
            variables.put(attribute, request.getAttribute(attribute));
        }
        BoundedText html = new BoundedText(MAX_CHARACTERS);
        templates.process("frame", new Context(Locale.ENGLISH, variables), html);
        return html.isTruncated() ? null : new PreviewFrame(html.toString(), height, phoneHeight);
    }

    private static int lines(String text) {
        return (int) text.lines().count();
    }

    /** Estimates the height of Markdown, in which consecutive lines become a paragraph. */
    private static int proseHeight(String markdown, int charactersPerLine) {
        int height = PROSE_PADDING;
        int paragraph = 0;
        for (String line : (Iterable<String>) markdown.lines()::iterator) {
            boolean continues = paragraph > 0
                    && !line.isBlank()
                    && Character.isLetterOrDigit(line.strip().charAt(0));
            if (!continues) {
                height += Math.ceilDiv(paragraph, charactersPerLine) * PROSE_LINE;
                paragraph = 0;
            }
            if (line.isBlank()) {
                height += PROSE_SPACE;
            } else if (line.startsWith("|")) {
                // The line below the head of a table is not a row.
                height += line.chars().allMatch(each -> "|-: ".indexOf(each) >= 0) ? 0 : PROSE_TABLE_ROW;
            } else if (line.startsWith("#")) {
                height += Math.ceilDiv(line.length(), charactersPerLine) * PROSE_HEADING;
            } else {
                paragraph += line.strip().length() + 1;
            }
        }
        return height + Math.ceilDiv(paragraph, charactersPerLine) * PROSE_LINE;
    }
}
