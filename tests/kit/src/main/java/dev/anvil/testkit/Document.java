package dev.anvil.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A document of the checkout, or a part of one. Tests run its commands, and fail if it does not show them any more. */
public record Document(String path, String text) {
    private static final Pattern BLOCK =
            Pattern.compile("^```(\\w*)(?: title=\"([^\"]+)\")?\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);

    /** A block of code. Its language and its title may be empty. */
    public record Block(String language, String title, String code) {}

    /** Reads the file at this path below the root of the checkout. */
    public static Document read(String path) {
        try {
            return new Document(path, Files.readString(Checkout.root().resolve(path)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the part from this heading to the next one of the second level. */
    public Document section(String heading) {
        int start = text.indexOf(heading);
        if (start < 0) {
            throw missing("the heading " + heading);
        }
        int end = text.indexOf("\n## ", start);
        return new Document(path, text.substring(start, end < 0 ? text.length() : end));
    }

    public List<Block> blocks() {
        return BLOCK.matcher(text)
                .results()
                .map(block -> new Block(block.group(1), block.group(2) == null ? "" : block.group(2), block.group(3)))
                .toList();
    }

    /** Returns the code of all blocks in this language. */
    public List<String> code(String language) {
        return blocks().stream()
                .filter(block -> block.language().equals(language))
                .map(Block::code)
                .toList();
    }

    /** Returns the first block of shell commands that begins with this text. */
    public String script(String beginning) {
        return first(code("bash").stream(), script -> script.startsWith(beginning), beginning);
    }

    /** Returns the command if it is a whole line of a script, apart from a comment. */
    public String command(String command) {
        Stream<String> lines = code("bash").stream().flatMap(String::lines);
        return first(lines.map(line -> line.replaceFirst(" +#.*", "")), command::equals, command);
    }

    private String first(Stream<String> candidates, Predicate<String> wanted, String command) {
        return candidates.filter(wanted).findFirst().orElseThrow(() -> missing("the command " + command));
    }

    private AssertionError missing(String what) {
        return new AssertionError(path + " does not have " + what);
    }
}
