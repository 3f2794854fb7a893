package dev.anvil.console.preview;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.parser.block.BlockStart;
import org.commonmark.parser.block.MatchedBlockParser;
import org.commonmark.parser.block.ParserState;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jspecify.annotations.Nullable;

/** Converts Markdown to HTML. Some short documents need much time or memory; they are refused. */
final class MarkdownRenderer {
    private static final int MAX_CHARACTERS = 512 << 10;
    private static final int MAX_NESTING = 50;
    private static final int MAX_CELLS = 50_000;
    private static final Duration MAX_TIME = Duration.ofMillis(1_500);

    /** At each of these characters, the parser may search and copy the rest of the paragraph. */
    private static final String SEARCH_STARTS = "<[]`*_&";

    private static final long MAX_SEARCHED = 2 << 20;
    private static final int MAX_SEARCHED_PER_CHARACTER = 64;

    /** The limit for the memory that splitting a document into blocks allocates. The second pass needs as much. */
    private static final long MAX_ALLOCATED = 2 << 20;

    private static final int MAX_ALLOCATED_PER_CHARACTER = 160;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** The beginning of an item of a task list. Tags of the author are escaped, so only the renderer writes these. */
    private static final Pattern TASK = Pattern.compile("(<li>(?:\\n<p>)?)\\[([ xX])] ");

    private static final List<TablesExtension> EXTENSIONS = List.of((TablesExtension) TablesExtension.create());
    private static final HtmlRenderer HTML = HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .escapeHtml(true)
            .sanitizeUrls(true)
            .attributeProviderFactory(_ -> MarkdownRenderer::setLinkAttributes)
            .build();

    private static final class TooComplexException extends RuntimeException {}

    private final long startNanos = System.nanoTime();
    private final long allocationLimit;
    private long searchesLeft;

    private MarkdownRenderer(int characters) {
        allocationLimit = THREADS.getCurrentThreadAllocatedBytes()
                + MAX_ALLOCATED
                + (long) MAX_ALLOCATED_PER_CHARACTER * characters;
        searchesLeft = MAX_SEARCHED + (long) MAX_SEARCHED_PER_CHARACTER * characters;
    }

    /**
     * Returns the HTML, in which HTML of the author is text, or empty if the document is too complex. Must run on a
     * platform thread, because the JVM does not count the allocations of virtual threads.
     */
    static Optional<String> render(String markdown) {
        if (hasTooManyCells(markdown)) {
            return Optional.empty();
        }
        try {
            LimitedHtml html = new LimitedHtml();
            new MarkdownRenderer(markdown.length()).requireCheapParagraphs(markdown);
            HTML.render(configure(Parser.builder()).build().parse(markdown), html);
            return Optional.of(TASK.matcher(html.toString())
                    .replaceAll(task -> task.group(1) + (task.group(2).isBlank() ? "☐ " : "☑ ")));
        } catch (TooComplexException | StackOverflowError _) {
            // The regular expressions of the parser, and the renderer, recurse for repeated and nested elements.
            return Optional.empty();
        }
    }

    /** The parser fills each row of a table up to the number of columns in its head. */
    private static boolean hasTooManyCells(String markdown) {
        long cells = 0;
        long columns = 0;
        for (String line : (Iterable<String>) markdown.lines()::iterator) {
            // Other white space does not end a table.
            columns = line.chars().allMatch(c -> c == ' ' || c == '\t')
                    ? 0
                    : Math.max(columns, line.chars().filter(c -> c == '|').count());
            cells += columns;
        }
        return cells > MAX_CELLS;
    }

    private static Parser.Builder configure(Parser.Builder parser) {
        return parser.extensions(EXTENSIONS).maxOpenBlockParsers(MAX_NESTING);
    }

    /**
     * Splits the document into blocks while it measures time and memory. The parser cannot be interrupted within the
     * content of a block, so the worst case for that is estimated.
     */
    private void requireCheapParagraphs(String markdown) {
        try {
            configure(Parser.builder().customBlockParserFactory(this::checkLine))
                    .inlineParserFactory(_ -> (lines, _) -> charge(worstCase(lines.getContent())))
                    .build()
                    .parseReader(new CheckedReader(markdown));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The parser calls this before it looks for the beginning of a table, a heading or another block in a line. */
    private @Nullable BlockStart checkLine(ParserState state, MatchedBlockParser block) {
        checkTimeAndMemory();
        return BlockStart.none();
    }

    private void charge(long characters) {
        checkTimeAndMemory();
        searchesLeft -= characters;
        if (searchesLeft < 0) {
            throw new TooComplexException();
        }
    }

    private static long worstCase(String paragraph) {
        return paragraph.chars().filter(c -> SEARCH_STARTS.indexOf(c) >= 0).count() * paragraph.length();
    }

    private void checkTimeAndMemory() {
        if (System.nanoTime() - startNanos > MAX_TIME.toNanos()
                || THREADS.getCurrentThreadAllocatedBytes() > allocationLimit) {
            throw new TooComplexException();
        }
    }

    /** Ends the rendering at the limit, because each of many references can repeat a long address. */
    private static final class LimitedHtml extends StringWriter {
        @Override
        public StringWriter append(CharSequence text) {
            if (getBuffer().length() + text.length() > MAX_CHARACTERS) {
                throw new TooComplexException();
            }
            return super.append(text);
        }
    }

    /** The parser does not look for blocks in lines that begin with a letter, but it reads them. */
    private final class CheckedReader extends StringReader {
        private static final int MAX_READ = 1_024;

        CheckedReader(String text) {
            super(text);
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            checkTimeAndMemory();
            return super.read(buffer, offset, Math.min(length, MAX_READ));
        }
    }

    /** Links open in a new tab. A path would lead to a page of the console, so only links to other sites remain. */
    private static void setLinkAttributes(Node node, String tag, Map<String, String> attributes) {
        if (node instanceof Link) {
            String target = attributes.getOrDefault("href", "").toLowerCase(Locale.ROOT);
            if (target.startsWith("https://") || target.startsWith("http://") || target.startsWith("mailto:")) {
                attributes.put("target", "_blank");
                attributes.put("rel", "noopener noreferrer");
            } else {
                attributes.remove("href");
            }
        }
    }
}
