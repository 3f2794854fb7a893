package dev.anvil.applications;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/** A page in {@code docs/applications}. */
record Page(String fileName) {
    static final Path FOLDER = Checkout.root().resolve("docs/applications");

    /** Returns the code blocks that have a title, by their title. */
    Map<String, String> blocks() {
        return document().blocks().stream()
                .filter(block -> !block.title().isEmpty())
                .collect(Collectors.toMap(Document.Block::title, Document.Block::code));
    }

    String text() {
        return document().text();
    }

    private Document document() {
        return Document.read("docs/applications/" + fileName);
    }
}
