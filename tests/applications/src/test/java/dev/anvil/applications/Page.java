package dev.anvil.applications;

import dev.anvil.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A page in {@code docs/applications}. */
record Page(String fileName) {
    static final Path FOLDER = Checkout.root().resolve("docs/applications");

    private static final Pattern TITLED_BLOCK =
            Pattern.compile("^```\\w+ title=\"([^\"]+)\"\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);

    /** Returns the code blocks that have a title, by their title. */
    Map<String, String> blocks() throws IOException {
        return TITLED_BLOCK
                .matcher(text())
                .results()
                .collect(Collectors.toMap(block -> block.group(1), block -> block.group(2)));
    }

    String text() throws IOException {
        return Files.readString(FOLDER.resolve(fileName));
    }
}
